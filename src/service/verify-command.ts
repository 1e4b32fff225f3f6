import { accountId, domainName, streamKey, streamName, type StreamKey } from '#domain/base/ids.ts';
import { defaultReadRate, verdictOf, type StreamVerification } from '#domain/runs/verification.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { VerificationModule } from '#engine/modules/verification/module.ts';
import type { Modules } from '#engine/session/module.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { englishTranslator } from '#text/english.ts';
import { withLabel } from '#text/locale.ts';
import { describeComparison, describeHindrance } from '#text/verification.ts';
import { manualFile } from './manual.ts';
import { readClusters } from './clusters/read-clusters.ts';
import type { ServiceFlags } from './command-line.ts';
import type { StartFailure } from './failure.ts';
import { passingSession } from './passing-session.ts';
import type { TaskContext } from './task.ts';

const exitCodes = { equal: 0, different: 2, notVerifiable: 3 } as const;

/** `conclave verify`: compares the replicas of streams in a session of its own. Resolves with the exit code. */
export async function runVerifyCommand(
  streams: readonly string[],
  flags: ServiceFlags,
  { env, terminal, signal }: TaskContext,
): Promise<Result<number, StartFailure>> {
  const rate = Number(flags.rate ?? defaultReadRate);
  if (!(rate >= 0)) return err({ problem: '--rate must be a number of MiB a second.', next: 'Use 0 for no limit.' });
  const clusters = readClusters(flags, env, terminal);
  if (!clusters.ok) return clusters;
  const [setup, another] = clusters.value;
  if (another !== undefined || setup.accounts.length > 0 || setup.monitors.length > 0)
    return err({
      problem: '"conclave verify" takes one connection, without --account-context or --monitor.',
      next: "Name a user of the streams' account with --context.",
    });
  const session = passingSession(setup, terminal);
  try {
    const started = await session.start();
    if (!started.ok) terminal.explain(session.explain(started.error));
    const modules = session.holder.session?.modules;
    if (!started.ok || !modules) return ok(exitCodes.notVerifiable);
    const keyOf = await ownStreams(modules, signal);
    const options = { signal, rate: rate || Infinity, movesLeaders: flags['move-leaders'] === true };
    const verdicts = [];
    for (const name of streams) {
      const verification = await modules.get(VerificationModule).verify(keyOf(name), options);
      terminal.say(report(name, verification));
      verdicts.push(verdictOf(verification));
    }
    if (verdicts.includes('different')) return ok(exitCodes.different);
    return ok(verdicts.every((verdict) => verdict === 'equal') ? exitCodes.equal : exitCodes.notVerifiable);
  } finally {
    session.stop();
  }
}

/** Waits up to 10 s for the API of the user's account, and names its streams. */
async function ownStreams(modules: Modules, signal: AbortSignal): Promise<(name: string) => StreamKey> {
  const { tenant, model, transport, apiPrefix, clock } = modules.get(ActionsModule).commandDeps();
  const domain = () => model()?.summary.listing?.domain ?? domainName(transport.server?.domain ?? '');
  const isAwaited = () => tenant !== undefined && (model() === null || apiPrefix(tenant, domain()) === null);
  for (let looks = 0; looks < 100 && isAwaited(); looks += 1) await sleep(clock, 100, signal);
  return (name) => streamKey(domain(), tenant ?? accountId(''), streamName(name));
}

function report(name: string, verification: StreamVerification): string {
  const t = englishTranslator();
  const { attempt, comparison } = verification;
  const verdict = verdictOf(verification);
  const lines = [withLabel(name, t(`verify:verdict.${verdict}`))];
  if (attempt?.kind === 'hindered') {
    lines.push(describeHindrance(t, attempt.why));
    if (attempt.why.kind === 'needsLeaders' || attempt.why.kind === 'consumerRefused')
      lines.push('Add --move-leaders. Each election interrupts publishing briefly.');
  } else if (comparison !== null) lines.push(...describeComparison(t, comparison));
  if (verdict === 'different') lines.push(`For the repair, see ${manualFile('verify')}`);
  return lines.join('\n  ');
}
