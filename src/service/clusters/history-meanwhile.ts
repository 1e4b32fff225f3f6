import type { Cancel } from '#domain/base/clock.ts';
import { initialModelState, advanceModel } from '#domain/cluster/assembly/model-state.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import { latestCluster, type KnownCluster } from '#domain/cluster/known-clusters/known-cluster.ts';
import { Audit } from '#engine/modules/audit/audit.ts';
import { clusterRow } from '#engine/session/cluster-row.ts';
import { viewOf, type EngineView } from '#engine/session/engine-view.ts';
import type { TopicSource } from '#engine/session/module.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import type { FileHistoryStore } from '#service/state/history-store.ts';
import type { Wait } from '#service/state/waiting-history.ts';

/**
 * Shows pages the history and the audit log of the cluster that the service saw last, until it has a session. Nothing
 * else is known, so every other topic stays unloaded. Resolves with a function that ends it.
 */
export async function showHistoryMeanwhile(
  holder: SessionHolder,
  store: FileHistoryStore,
  wait: Omit<Wait, 'clusterName'>,
): Promise<Cancel> {
  const { clock, clusters, audit: auditStore } = holder.engine;
  const found: { last?: KnownCluster | undefined } = {};
  await clusters.settle((known) => {
    found.last = latestCluster(known);
    return null;
  });
  const { last } = found;
  const clusterName = last?.clusters.join('+') ?? '';
  const history = last && (await store.wait(last.store, { ...wait, clusterName }));
  if (!history) return () => undefined;

  const { model } = advanceModel(initialModelState(emptyInventory()), emptyFacts(), clock.now());
  const row = clusterRow(model, clusterName, last.store, null, null);
  let isAuditRead = false;
  const onChange = () => void (isAuditRead = true);
  const audit = new Audit({ store: auditStore, shared: row.key, onChange, onError: holder.fault });
  audit.setCluster(last.store);
  const sources: readonly TopicSource[] = [
    ...history.sources,
    { topics: { audit: () => (isAuditRead ? audit.entries : null) } },
  ];
  const all = viewOf(model, row, sources);
  const view: EngineView = {
    ...all,
    rows: (topic, filter) => (sources.some(({ topics }) => topics?.[topic]) ? all.rows(topic, filter) : null),
  };

  let cancel: Cancel | undefined;
  const tick = () => {
    if (holder.view !== null) {
      history.stop(clock.now());
      return;
    }
    cancel = clock.after(1000, tick);
    history.tick(clock.now());
    for (const source of sources) source.update?.(model, model);
    holder.showMeanwhile(view);
  };
  tick();
  return () => {
    cancel?.();
    history.stop(clock.now());
  };
}
