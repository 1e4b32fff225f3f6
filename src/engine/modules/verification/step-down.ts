import { allServersSupport } from '#domain/actions/commands/action.ts';
import type { Asker } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { Sequence } from '#engine/modules/steps/sequence.ts';

/** Each is an ordinary action, with its checks and its audit entry. */
export function stepDownsOf(context: ModuleContext, asker: Asker, stream: StreamKey) {
  return async (from: ServerName, to: ServerName): Promise<RefusalReason | null> => {
    const preferred = allServersSupport(context.model(), 'preferredLeader') ? to : null;
    const steps = [{ command: { kind: 'streamStepDown', stream, preferred }, from } as const];
    const { runner } = new Sequence(context, asker, steps);
    await runner.start();
    const state = runner.steps[0]?.state;
    if (state?.kind !== 'stopped' || state.why.kind !== 'refused') return null;
    return state.why.reason === 'planChanged' ? null : state.why.reason;
  };
}
