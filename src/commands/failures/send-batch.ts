import type { StreamKey } from '#domain/base/ids.ts';
import { isAgreed, isOffered } from '#domain/failures/agreement.ts';
import { chooseWay, waysOf } from '#domain/failures/choose-way.ts';
import type { ResendPlan, ResendTask, ResendError } from '#domain/failures/resend.ts';
import { demandOf } from '#domain/failures/routing.ts';
import { isUnsent, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { admit } from '#commands/interlock/interlock.ts';
import { deliverDirectly, findDeliveries } from './deliver-directly.ts';
import type { Destinations } from './destinations.ts';
import { findCopies } from './find-copies.ts';
import type { DirectDelivery } from './delivery-consumers.ts';
import { harmlessCopies, publishCopies, type Copy } from './publish-copies.ts';
import { readEach, readTracked, targetSubject } from './read-messages.ts';
import { removeOriginals } from './remove-originals.ts';
import { note, noteUnsent, type RunContext } from './run-context.ts';
import type { WorkerWatch } from './workers.ts';

/** What a person has confirmed. */
export interface RunOrder {
  readonly task: ResendTask;
  readonly plan: ResendPlan;
}

export interface BatchContext extends RunContext, RunOrder {
  readonly destinations: Destinations;
  readonly workers: WorkerWatch;
}

/** Does what is left to do for some messages of one stream. After a trouble, it can be called again for the same ones. */
export async function sendBatch(
  context: BatchContext,
  stream: StreamKey,
  batch: readonly TrackedMessage[],
): Promise<ResendError | null> {
  const { deps, ledger, run } = context;
  const found = await findCopies(context, batch);
  const doubt = found.ok ? await findDeliveries(context, batch) : found.error;
  if (doubt !== null) return doubt;

  const contents = new Map<TrackedMessage, StoredMessage | null>();
  const read = await readEach(
    deps,
    stream,
    batch.filter((message) => message.attempt?.run === run && isUnsent(message)),
    { read: (message) => readTracked(deps, ledger, message), take: (message, one) => void contents.set(message, one) },
  );
  if (!read.ok) return read.error;
  const sorted = await sortByWay(context, contents);
  if (!sorted.ok) return sorted.error;

  const admitted = await admit(deps, [stream], () => harmlessCopies(context, sorted.value.copies));
  if (!admitted.ok) return admitted.error;
  const { sender, checked: copies } = admitted.value;
  const trouble =
    (await publishCopies(context, sender, copies)) ??
    (await deliverDirectly(context, sender, context.workers, sorted.value.deliveries));
  const seen = new Map(copies.filter(isOriginal).map(({ message, destination }) => [message, destination.stored]));
  return trouble ?? removeOriginals(context, stream, batch, seen);
}

/** What was read is the original itself, and not its kept copy. */
const isOriginal = ({ message }: Copy) => message.kept === null;

/** Chooses each message's way as the plan did, but by the consumers that there are now. */
async function sortByWay(context: BatchContext, read: ReadonlyMap<TrackedMessage, StoredMessage | null>) {
  const { ledger, task, plan, destinations } = context;
  const copies: Copy[] = [];
  const deliveries: DirectDelivery[] = [];
  const served = new Set<TrackedMessage>();
  destinations.refresh();
  for (const [message, contents] of read) {
    if (served.has(message)) continue;
    const subject = contents && targetSubject(contents, task.target);
    const routed =
      contents === null ? ok('gone' as const) : await destinations.routeOf(message, subject, demandOf(contents));
    if (!routed.ok) return routed;
    const route = routed.value;
    const ways = waysOf(message, route, ledger);
    const way = chooseWay(
      ways,
      task.isDirect,
      plan.direct.some((one) => one.consumer === message.consumer && isOffered(one)),
    );
    const isReady = contents !== null && subject !== null && typeof route !== 'string';
    const consumer = isReady ? route.destination.consumers.find(({ key }) => key === message.consumer) : undefined;

    if (isReady && way === 'publish' && contents.headers.kind === 'read') {
      if (!isAgreed(plan, route, ways)) return err({ kind: 'planChanged' } as const);
      const { twins, isRemovable } = ways;
      const removesOriginal = isRemovable && task.removesOriginals;
      copies.push({ message, twins, contents, subject, destination: route.destination, removesOriginal });
      for (const twin of twins) served.add(twin);
    }
    // Only publishing it again would show whether its first try has arrived.
    else if (message.attempt?.outcome === 'inDoubt') note(context, message, 'unknown');
    else if (contents && consumer && way === 'direct') deliveries.push({ message, contents, consumer });
    else noteUnsent(context, message, way === 'publish' || way === 'direct' ? 'badHeaders' : way);
  }
  return ok({ copies, deliveries });
}
