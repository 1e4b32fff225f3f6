import { mayKeepFailures } from '#contract/features/failures.ts';
import { runs } from '#contract/command-rights.ts';
import { asks } from '#contract/contract.ts';
import { mayStart } from '#contract/job-rights.ts';
import type { ConsumerName, StreamAddress } from '#domain/base/ids.ts';
import type { Need } from '#domain/session/access/grants.ts';
import { paths } from '#text/paths.ts';

/* The actions of a stream and of a consumer, in the order of their menus. Data only, so any document may load it. */

/** `visible`: a button of its own. `final`: cannot be undone, and stands apart. */
export type ActionGroup = 'visible' | 'replicas' | 'data' | 'delivery' | 'final';

const backsUp: Need = (rights) => mayStart(rights, 'backup');

/** The ids are part of addresses. */
export const streamActions = [
  { id: 'publish', label: 'client:publish.open', group: 'visible', need: asks('query:publish') },
  { id: 'edit', label: 'streams:edit', group: 'visible', need: runs('streamUpdate') },
  { id: 'step-down', label: 'streams:menu.stepDown', group: 'replicas', need: runs('streamStepDown') },
  { id: 'move', label: 'actions:button.streamMove', group: 'replicas', need: runs('streamMove') },
  { id: 'cancel-change', label: 'actions:button.streamCancelMove', group: 'replicas', need: runs('streamCancelMove') },
  { id: 'scale', label: 'actions:button.streamScale', group: 'replicas', need: runs('streamScale') },
  { id: 'remove-peer', label: 'actions:button.streamPeerRemove', group: 'replicas', need: runs('streamPeerRemove') },
  { id: 'verify', label: 'verify:open', group: 'replicas', need: asks('verifyReplicas') },
  { id: 'repair', label: 'actions:repair.button', group: 'replicas', need: runs('streamScale') },
  { id: 'backup', label: 'backup:open', group: 'data', need: backsUp },
  { id: 'keep-failed', label: 'failures:keep.open', group: 'data', need: mayKeepFailures },
  { id: 'duplicate', label: 'streams:duplicate', group: 'data', need: runs('streamCreate') },
  { id: 'convert', label: 'handovers:open.convert', group: 'data', need: asks('startHandover') },
  { id: 'purge', label: 'actions:button.streamPurge', group: 'data', need: runs('streamPurge') },
  { id: 'seal', label: 'messages:seal', group: 'final', need: runs('streamUpdate') },
  { id: 'delete', label: 'actions:button.streamDelete', group: 'final', need: runs('streamDelete') },
] as const;

export const consumerActions = [
  { id: 'fetch', label: 'client:fetch.open', group: 'visible', need: asks('query:fetchNext') },
  { id: 'edit', label: 'streams:edit', group: 'visible', need: runs('consumerUpdate') },
  { id: 'step-down', label: 'streams:menu.stepDown', group: 'replicas', need: runs('consumerStepDown') },
  { id: 'pause', label: 'actions:button.consumerPause', group: 'delivery', need: runs('consumerPause') },
  { id: 'resume', label: 'actions:button.consumerResume', group: 'delivery', need: runs('consumerPause') },
  { id: 'reset', label: 'actions:button.consumerReset', group: 'delivery', need: runs('consumerReset') },
  { id: 'delete', label: 'actions:button.consumerDelete', group: 'final', need: runs('consumerDelete') },
] as const;

export type StreamActionId = (typeof streamActions)[number]['id'];
export type ConsumerActionId = (typeof consumerActions)[number]['id'];

/** The action's own screen, or the stream's page with the action's plan open. Opening it never sends anything. */
export function streamActionHref(cluster: string, stream: StreamAddress, id: StreamActionId): string {
  const { account, domain, name } = stream;
  if (id === 'publish') return paths.publish(cluster, stream);
  if (id === 'edit') return paths.editStream(cluster, stream);
  if (id !== 'duplicate') return paths.stream(cluster, stream, { action: id });
  const from = { from: name, fromAccount: account, fromDomain: domain };
  return paths.createStream(cluster, { account, domain, step: 'essentials', ...from });
}

/** Like {@link streamActionHref}. */
export function consumerActionHref(
  cluster: string,
  stream: StreamAddress,
  consumer: ConsumerName,
  id: ConsumerActionId,
): string {
  if (id === 'fetch') return paths.fetch(cluster, stream, consumer);
  if (id === 'edit') return paths.editConsumer(cluster, stream, consumer);
  return paths.consumer(cluster, stream, consumer, { action: id });
}
