import { useCallback, useMemo } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { naturalKey } from '#domain/cluster/placement/natural-key.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import { invariant } from '#lib/invariant.ts';
import { consumerActionHref, consumerActions, streamActionHref, streamActions } from '#state/actions/asset-actions.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useSubjectRoute } from '#state/cluster/use-subject-route.ts';
import { useConsumerList } from '#state/cluster/use-trends.ts';
import { useFlows, type Flows } from '#state/flows.tsx';
import { useSubjectTools } from '#state/live-subjects/use-tools.ts';
import { useRights } from '#state/sign-in/use-person.ts';
import { useSavedViews, viewHref } from '#state/stored/saved-views.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import type { MessageKey, Translate } from '#text/translator.ts';
import { inEnglish, useTranslation } from '#ui/translate.ts';
import { useSteps } from '#ui/use-steps.ts';
import { useHasOneAccount } from '#widgets/one-account.ts';
import { useClusterEntries } from '#app/clusters/use-cluster-entries.ts';
import { candidatesFor, maxPaletteConsumers } from './palette-consumers.ts';
import {
  accountEntry,
  bucketEntries,
  consumerEntry,
  screenEntries,
  searchWords,
  serverEntry,
  streamEntry,
  subjectEntry,
  taskEntries,
  type PaletteAction,
  type PaletteEntry,
} from './palette-entries.ts';
import { messageSearchEntries } from './palette-messages.ts';
import type { PaletteIndex } from './palette-search.ts';
import { subjectToolEntries, toolEntries } from './palette-tools.ts';
import { useManualEntries } from './use-manual-entries.ts';
import { useScreens } from './use-screens.ts';

/** Offered only in the states that call for them, which the stream's own menu knows. */
const ofSomeStates: readonly string[] = ['repair', 'cancel-change'];

/** All that the palette can find. Consumers cost the cluster a poll, so they are read only once they are wanted. */
export function usePaletteIndex(
  cluster: string,
  wantsConsumers: boolean,
  query: string,
): PaletteIndex & { isReading: boolean } {
  const { t } = useTranslation();
  const screens = useScreens();
  const flows = useFlows();
  const rights = useRights();
  const tools = useSubjectTools();
  const row = useCluster();
  const accounts = row?.accounts;
  const hasOneAccount = useHasOneAccount();
  const servers = useInOrder(useServers().rows);
  const streams = useStreams();
  const consumers = useConsumerList(wantsConsumers ? undefined : null);
  const streamRows = useInOrder(streams.rows);
  const candidates = useCandidates(consumers.rows, query);
  const consumerRows = useInOrder(candidates.rows);
  const clusters = useClusterEntries();
  const { views } = useSavedViews();

  const ofServers = useMemo(() => {
    const entryOf = (server: ServerModel) => serverEntry(t, cluster, server);
    const rows = flows.MaintenanceScreen ? servers.filter(({ jetstream }) => jetstream !== false) : [];
    const href = ({ name }: ServerModel) => paths.maintenance(cluster, name);
    return {
      entries: servers.map(entryOf),
      actions: [action(t, ['maintenance:link', 'palette:words.maintenance'], rows, rows.map(entryOf), href)],
    };
  }, [t, cluster, servers, flows]);

  const ofStreams = useMemo(() => {
    const rows = streamRows;
    const targets = rows.map((stream) => streamEntry(t, cluster, stream, hasOneAccount));
    const mayOpen = { keyValue: flows.KeyValueBucket !== undefined, objects: flows.ObjectStore !== undefined };
    const offered = streamActions.filter(
      ({ id, need }) => flows.StreamActions && rights !== null && need(rights) && !ofSomeStates.includes(id),
    );
    const actions: PaletteAction[] = offered.map(({ id, label }) =>
      action(t, id === 'remove-peer' ? [label, 'palette:words.removePeer'] : [label], rows, targets, (stream) =>
        streamActionHref(cluster, stream, id),
      ),
    );
    if (flows.CreateConsumer)
      actions.push(action(t, ['streams:createConsumer'], rows, targets, (one) => paths.createConsumer(cluster, one)));
    return {
      entries: [...targets, ...rows.flatMap((stream) => bucketEntries(t, cluster, stream, mayOpen, hasOneAccount))],
      actions,
    };
  }, [t, cluster, streamRows, flows, rights, hasOneAccount]);

  const ofConsumers = useMemo(() => {
    const rows = consumerRows;
    const entries = rows.map((consumer) => consumerEntry(t, cluster, consumer, hasOneAccount));
    const actions = consumerActions
      .filter(({ need }) => flows.ConsumerControls && rights !== null && need(rights))
      .map(({ id, label }) =>
        action(t, [label], rows, entries, ({ stream, name }) =>
          consumerActionHref(cluster, streamPlace(stream), name, id),
        ),
      );
    return { entries, actions };
  }, [t, cluster, consumerRows, flows, rights, hasOneAccount]);

  const index = useMemo(
    () => ({
      entries: [
        ...screenEntries(t, cluster, screens),
        ...views.map((view) => ({
          id: `view ${view.name}`,
          text: literal(view.name),
          detail: t('palette:kind.view'),
          href: viewHref(cluster, view),
        })),
        // After the pages, so that Enter in an empty palette never changes the cluster.
        ...clusters,
        ...ofServers.entries,
        ...ofStreams.entries,
        ...ofConsumers.entries,
        ...(accounts ?? []).map((account) => accountEntry(t, cluster, account)),
        ...taskEntries(t, cluster, screens),
        ...creations(t, cluster, flows),
        ...toolEntries(t, cluster, tools),
      ],
      actions: [...ofServers.actions, ...ofStreams.actions, ...ofConsumers.actions],
    }),
    [t, cluster, screens, views, clusters, ofServers, ofStreams, ofConsumers, accounts, flows, tools],
  );
  const areConsumersMissing = wantsConsumers && (!consumers.loaded || row?.summary.readingConsumers !== null);
  const isReading = streams.isReading || areConsumersMissing || !candidates.isCurrent;
  const unlisted = candidates.isCurrent ? candidates.more : 0;
  const route = useSubjectRoute(query, streams.rows);
  const isPartial = streams.isReading || row?.summary.unseenAccounts.length !== 0;
  const manual = useManualEntries(query);
  const maySearch = flows.MessageSearch !== undefined;
  return useMemo(() => {
    const subject = route && subjectEntry(t, cluster, route, isPartial || route.isReading);
    // Enter must not start a search for the name of a consumer that is about to be listed.
    const searches = maySearch && !isReading ? messageSearchEntries(t, cluster, accounts ?? [], query) : [];
    const ofSubject = subjectToolEntries(t, cluster, tools, query);
    return { ...index, unlisted, isReading, subject, manual, searches, tools: ofSubject };
  }, [t, cluster, index, unlisted, isReading, route, isPartial, tools, query, manual, maySearch, accounts]);
}

const noCandidates = { rows: [], more: 0, query: null, among: 0 };

function useCandidates(all: readonly ConsumerRow[], query: string) {
  const search = useCallback(
    function* () {
      return { ...(yield* candidatesFor(all, query)), query, among: all.length };
    },
    [all, query],
  );
  const found = useSteps(search, all.length > maxPaletteConsumers) ?? noCandidates;
  return { ...found, isCurrent: found.query === query && found.among === all.length };
}

/** Matches that rank alike keep this order. Keys are made once, because a collator is too slow for 10,000 names. */
function useInOrder<Row extends { readonly name: string }>(rows: readonly Row[]): readonly Row[] {
  return useMemo(
    () =>
      rows
        .map((row) => ({ row, key: naturalKey(row.name) }))
        .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)))
        .map(({ row }) => row),
    [rows],
  );
}

/** `names`: its label, then its synonyms. `targets` has an entry for each row. */
function action<Row>(
  t: Translate,
  names: readonly [MessageKey, ...MessageKey[]],
  rows: readonly Row[],
  targets: readonly PaletteEntry[],
  href: (row: Row) => string,
): PaletteAction {
  return {
    label: t(names[0]),
    words: searchWords(t, ...names),
    targets,
    href: (index) => {
      const row = rows[index];
      invariant(row !== undefined, 'each target has a row');
      return href(row);
    },
  };
}

/** The actions that have no target yet. */
function creations(t: Translate, cluster: string, flows: Flows): readonly PaletteEntry[] {
  const all = [
    [flows.CreateStream, 'streams:create', paths.createStream(cluster)],
    [flows.CreateBucket, 'bucket-list:keyValue.create', paths.createBucket(cluster, 'keyValue')],
    [flows.CreateBucket, 'bucket-list:objects.create', paths.createBucket(cluster, 'objects')],
    [flows.MessageSearch, 'shell:nav.search', paths.search(cluster)],
    [flows.RestoreStream, 'streams:restore', paths.restore(cluster)],
    [flows.MaintenanceScreen, 'maintenance:restart.link', paths.rollingRestart(cluster)],
    [flows.FleetActions, 'spread:open', paths.servers(cluster, { open: 'spread' })],
  ] as const;
  return all
    .filter(([flow]) => flow !== undefined)
    .map(([, name, href]) => ({
      id: href,
      text: t(name),
      within: inEnglish(name),
      detail: t('palette:kind.action'),
      href,
    }));
}
