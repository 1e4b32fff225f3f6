import type { StreamName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { ApiFacts, ListedStream } from '#domain/cluster/facts/api-facts.ts';
import { blockKey, type Inventory } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel, ConsumerSet, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { noConsumers } from '#domain/cluster/model/stream-consumers.ts';
import type { ApiListing } from '#domain/cluster/model/summary.ts';
import { asOfSlack, sameStream } from '#domain/cluster/assembly/same-row.ts';
import type { AssemblyContext } from '#domain/cluster/assembly/server-snapshots.ts';
import { samePresence, type StreamBlock } from '#domain/cluster/assembly/streams.ts';
import { listedConsumerRows } from './consumers.ts';
import { seesAllServers } from './servers.ts';
import { listedStreamRow } from './stream.ts';

/** While the API fails or is not polled, a report stands for as long as a meta leader's election takes, and a little more (ms). */
const maxUnconfirmedAge: DurationMs = 15_000;

/** The streams and consumers of an account that is read through its API. Rows with unchanged inputs are reused. */
export function listedBlock(
  context: AssemblyContext,
  api: ApiFacts,
  inventory: Inventory,
  before: StreamBlock | undefined,
): StreamBlock {
  const { account, failure } = api;
  const remembered = inventory.blocks.get(blockKey(account.domain, account.id)) ?? new Map<never, never>();
  const inputs = [context.live, [...context.snapshots].map(([name, one]) => `${name} ${one.signature}`).join('\n')];
  const isPaused = context.facts.periods.value.isPaused === true;
  const settled = failure === null && !isPaused;
  const isSteady = settled && before?.settled === true && samePresence(before, { inputs });
  const isOutdated = (at: LocalMs | undefined) =>
    !settled && context.now - Math.max(at ?? 0, failure?.since ?? 0) > maxUnconfirmedAge;
  const rows = new Map<StreamName, StreamModel>();
  const consumers = new Map<StreamName, ConsumerSet>();
  for (const [name, stream] of streamsIn(api, remembered.keys())) {
    const previous = before?.rows.get(name);
    if (isSteady && previous && stream.report !== null && before.listed?.streams.get(name) === stream) {
      rows.set(name, previous);
      consumers.set(name, before.listed.consumers.get(name) ?? noConsumers);
      continue;
    }
    const input = { account, name, stream, remembered: remembered.get(name), previous };
    const fresh = listedStreamRow(context, { ...input, isOutdated: stream === unlisted || isOutdated(stream.askedAt) });
    const row = previous && sameStream(previous, fresh, asOfSlack.least) ? previous : fresh;
    rows.set(name, row);
    const known = before?.listed?.consumers.get(name);
    const isSameList = isSteady && before.listed?.streams.get(name)?.consumers === stream.consumers;
    const isKept = known && isSameList && previous?.configuredReplicas === row.configuredReplicas;
    consumers.set(
      name,
      isKept ? known : listedConsumerRows(context, row, stream, isOutdated(stream.consumers?.askedAt), known),
    );
  }
  const isSame = before?.rows.size === rows.size && [...rows].every(([name, row]) => before.rows.get(name) === row);
  return {
    domain: account.domain,
    account: account.id,
    accountName: account.name,
    inputs,
    remembered,
    settled,
    rows: isSame ? before.rows : rows,
    records: new Map(),
    lookups: context.facts.accounts.get(account.id)?.lookups,
    listed: { streams: api.streams, consumers },
  };
}

const unlisted: ListedStream = {
  askedAt: localMs(0),
  report: null,
  missing: null,
  isGone: false,
  rate: null,
  consumers: null,
};

/** Until the first complete list, the streams of an earlier visit may still exist. */
function streamsIn({ streams, listedAt }: ApiFacts, remembered: Iterable<StreamName>) {
  const earlier = listedAt === null ? [...remembered].filter((name) => !streams.has(name)) : [];
  return [...[...streams].filter(([, { isGone }]) => !isGone), ...earlier.map((name) => [name, unlisted] as const)];
}

/** How much of the account the model covers. */
export function listingOf(context: AssemblyContext, api: ApiFacts, streams: ClusterModel['streams']): ApiListing {
  const { account, failure, listedAt } = api;
  let silentConsumers = 0;
  for (const { consumers } of streams.values()) silentConsumers += consumers?.unknown ?? 0;
  return {
    domain: account.domain,
    isListed: listedAt !== null && listedAt >= context.facts.link.downAt,
    failure,
    hasAllServers: seesAllServers(context, api),
    silentConsumers,
  };
}
