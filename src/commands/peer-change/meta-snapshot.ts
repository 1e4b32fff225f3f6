import type { ServerName } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import type { JszReply } from '../../domain/replies/jsz';
import { sleep } from '../../lib/waiting';
import { jszReply } from '../../wire/jsz';
import type { PipelineDeps } from '../deps';
import { requestOfServer } from '../preflight';

const lookEvery: DurationMs = 2000;
/** A server takes a snapshot each minute, unless `meta_compact` or `meta_compact_size` makes it wait for more entries. */
const patience: DurationMs = 150_000;

/**
 * Waits until the server has taken a snapshot of the meta group, and resolves with whether it has. Before 2.15, a server
 * that crashes deletes any replica that it has received since its last snapshot. That must not be a stream's only one.
 */
export async function awaitMetaSnapshot(
  deps: PipelineDeps,
  name: ServerName,
  isCalledOff: () => boolean,
): Promise<boolean> {
  const { clock } = deps;
  const endsAt = clock.now() + patience;
  let first: JszReply | undefined;
  while (!isCalledOff() && clock.now() < endsAt) {
    const id = deps.model()?.servers.get(name)?.id;
    const reply = id == null ? null : jszReply.read(await requestOfServer(deps, id, 'JSZ', ''));
    if (reply?.ok === true && hasSnapshotSince((first ??= reply.value), reply.value)) return true;
    await sleep(clock, lookEvery);
  }
  return false;
}

function hasSnapshotSince(first: JszReply, { meta }: JszReply): boolean {
  const { lastTime = null, lastDuration = null } = meta?.snapshot ?? {};
  return (
    meta?.snapshot?.pendingEntries === 0 || (lastTime !== null && lastTime - (lastDuration ?? 0) > first.server.time)
  );
}
