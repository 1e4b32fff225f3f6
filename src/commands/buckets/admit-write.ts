import type { StreamKey } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { admitTo, type Admitted, type Target } from '#commands/interlock/interlock.ts';

/** A mirror listens on no subject, so a write could only change its origin. */
export function admitWrite<Checked>(
  deps: PipelineDeps,
  stream: StreamKey,
  check: (target: Target) => Queried<Checked>,
): Queried<Admitted<Checked>> {
  return admitTo(deps, { stream }, async (target) =>
    target.config.mirror === null ? check(target) : err({ kind: 'notSent', reason: 'mirror' }),
  );
}
