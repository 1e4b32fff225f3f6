import { approximate } from '#domain/base/count.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import type { RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import { droppedId, keyOfHeld, lossFindingId, type Loss } from '#domain/cluster/losses/loss.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { clusterSubject } from '#domain/cluster/diagnosis/conclave/cluster-subject.ts';
import type { FindingSubject, FindingValue } from '#domain/cluster/diagnosis/finding.ts';
import { bad, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { unrecoveredId } from './stream-offline.ts';

/** In the evidence. The guide lists all. */
const maxNamed = 5;

/** Reports the open losses. No other finding explains one, so that neither a mute nor a recovery of a server hides it. */
export const lostOnRestart: FindingRule = ({ losses, model }) =>
  [...new Set(losses.map(lossFindingId))].flatMap((id) =>
    report(
      losses.filter((loss) => lossFindingId(loss) === id),
      model,
    ),
  );

function report(losses: readonly Loss[], model: ClusterModel): readonly RuleResult[] {
  const sorted = losses.toSorted((a, b) => b.at - a.at || b.messages - a.messages);
  const [latest] = sorted;
  const [first, ...others] = new Map(sorted.map(({ held }) => [keyOfHeld(held), subjectOf(held)])).values();
  if (latest === undefined || first === undefined) return [];
  const consumers = sorted.flatMap((loss) => loss.consumers ?? []).slice(0, maxNamed);
  const accounts = [...new Set(sorted.flatMap(({ cause, held }) => (cause === 'accountOff' ? held.accountName : [])))];
  return bad({
    id: lossFindingId(latest),
    code: latest.code,
    severity: 'P1',
    subjects: [first, ...others],
    since: beginOf(sorted.at(-1) ?? latest, model),
    values: {
      servers: [...new Set(losses.flatMap(({ servers }) => servers))].sort(),
      messages: losses.reduce((sum, { messages }) => sum + messages, 0),
      streams: holdings(sorted.map(({ held }) => held)),
      ...(consumers.length > 0 && { consumers }),
      ...(accounts.length > 0 && { accounts }),
      ...(losses.every(({ cause }) => cause === 'inMemory') && { storage: 'memory' }),
    },
    raiseAfter: 1,
  });
}

/** Asks whether the service's cluster was rebuilt or is another one. */
export const clusterUnrecognised: FindingRule = ({ model, unrecognised }) => {
  if (unrecognised === null) return [];
  return bad({
    id: 'clusterUnrecognised',
    code: 'clusterUnrecognised',
    severity: 'P1',
    subjects: [clusterSubject(model)],
    // Also before the loss is certain, so that it continues this incident.
    causedBy: [
      ...new Set(unrecognised.map(({ domain }) => droppedId(domain))),
      ...[...model.servers.keys()].map(unrecoveredId),
    ],
    values: {
      total: unrecognised.length,
      streams: holdings(unrecognised.toSorted((a, b) => messagesIn(b) - messagesIn(a))),
    },
    raiseAfter: 1,
  });
};

/** The restart, if its servers are still running. */
function beginOf({ code, at, servers }: Loss, model: ClusterModel): LocalMs {
  if (code === 'lostInMove' || code === 'streamsVanished') return at;
  return localMs(Math.min(at, ...servers.map((name) => model.servers.get(name)?.upSince ?? at)));
}

function subjectOf(stream: RememberedStream): FindingSubject {
  return { kind: 'stream', stream: keyOfHeld(stream), name: `${stream.accountName} / ${stream.name}` };
}

/** Such as `APP / ORDERS (200), APP / LOGS (50)`. */
function holdings(streams: readonly RememberedStream[]): FindingValue {
  const named = streams.slice(0, maxNamed).map((stream) => `${subjectOf(stream).name} (${messagesIn(stream)})`);
  return named.length === 0 ? [] : { text: [...named, ...(streams.length > maxNamed ? ['…'] : [])].join(', ') };
}

function messagesIn({ state }: RememberedStream): number {
  return approximate(state?.messages ?? 0);
}
