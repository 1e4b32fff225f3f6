import type { ConfirmedPlan, Outcome } from '#domain/actions/commands/command.ts';
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { Reply } from '#transport/transport.ts';
import type { Refusal } from '#wire/decoded.ts';
import { rescueReply } from '#wire/ops/change.ts';
import type { PipelineDeps } from './deps.ts';
import { failed, outcomeIfUnsent, runCommand } from './run.ts';

/**
 * Asks every responding peer to lower its quorum, and each decides for itself. One is enough: a leader can then be
 * elected, with five minutes to remove the dead peers. All responses are therefore collected before an outcome is
 * reported.
 */
export async function runRescue(deps: PipelineDeps, plan: ConfirmedPlan): Promise<Outcome> {
  const responses = new Map<ServerName, Refusal | null>();
  const outcome = await runCommand(deps, plan, undefined, async (admitted) => {
    const { basis } = admitted.plan;
    const allResponded = () => basis.members.every((name) => responses.has(name));
    const expect = ({ payload }: Reply) => {
      const reply = rescueReply.read(payload);
      if (reply.ok) responses.set(reply.value.server, null);
      else if (reply.error.kind === 'refused' && reply.error.refusal.server !== null)
        responses.set(reply.error.refusal.server, reply.error.refusal);
      return allResponded();
    };
    const answer = await admitted.send(undefined, { expect });
    if (!answer.ok) return outcomeIfUnsent(answer.error);
    const last = rescueReply.read(answer.value.payload);
    if (responses.size === 0 && !last.ok && last.error.kind === 'refused') return failed(last.error.refusal);
    const [refusal, ...others] = responses.values();
    return refusal && !others.includes(null) && allResponded() ? failed(refusal) : null;
  });
  if (responses.size === 0 || outcome.kind === 'aborted') return outcome;
  const rescue = [...responses].map(([server, refusal]) => ({
    server,
    refused: refusal && withoutPaths(refusal.description),
  }));
  return { ...outcome, rescue: rescue.sort((a, b) => (a.server < b.server ? -1 : 1)) };
}
