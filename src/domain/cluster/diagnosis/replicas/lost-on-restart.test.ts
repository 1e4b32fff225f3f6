import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { disconnected, threeServers, withOrders } from '#testing/replica-states.ts';
import { ruleTable, Watch } from '#testing/rule-table.ts';
import { streamsIn } from '#domain/cluster/inventory/inventory.ts';
import { isHeld, type Loss, type LossCode } from '#domain/cluster/losses/loss.ts';
import { advanceIncidents } from '#domain/cluster/diagnosis/incident-board.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { replicaRules } from './rules.ts';

const before = streamsIn(new Watch().keep(withOrders, 2000).replay.picture.inventory).filter(isHeld);
const lost = (code: LossCode, cause?: Loss['cause']) =>
  before.map((held) => ({ code, cause, held, servers: held.holders, at: at(0), messages: 60, isPartial: false }));
const knowing =
  (sources: Partial<RuleSources>, cluster = threeServers) =>
  (ms: number) => ({ observations: cluster.poll(ms), sources });
const common = { severity: 'P1', good: threeServers, unknown: disconnected } as const;

ruleTable(
  [
    {
      ...common,
      code: 'streamsDropped',
      says: /^APP \/ ORDERS was lost in a restart \| Messages lost: at least 60\. Held before: APP \/ ORDERS \(100\)\./,
      bad: knowing({ losses: lost('streamsDropped') }),
    },
    {
      ...common,
      code: 'streamRewound',
      says: /^APP \/ ORDERS lost messages in a restart \| .* Restarted: n1, n2, n3\./,
      bad: knowing({ losses: lost('streamRewound') }),
    },
    {
      ...common,
      code: 'lostInMove',
      says: /^APP \/ ORDERS lost data in a change of replicas \| Messages missing: at least 60, on n1, n2, n3\./,
      bad: knowing({ losses: lost('lostInMove') }),
    },
    {
      ...common,
      code: 'streamsVanished',
      says: /^APP \/ ORDERS has vanished from running servers \| The servers no longer run JetStream for APP\./,
      bad: knowing({ losses: lost('streamsVanished', 'accountOff') }),
    },
    {
      ...common,
      code: 'streamRewound',
      when: 'in memory',
      says: /\| Messages that a consumer had not processed: at least 60\./,
      bad: knowing({ losses: lost('streamRewound', 'inMemory') }),
    },
    {
      ...common,
      code: 'clusterUnrecognised',
      says: /^Nothing is recognised: rebuilt, or another cluster\? \| .* APP \/ ORDERS \(100\)\.$/,
      bad: knowing({ unrecognised: before }),
    },
  ],
  replicaRules,
);

it('a loss is an incident with the question, apart from that of its server', () => {
  const sources = { losses: lost('streamsDropped'), unrecognised: before };
  const { findings, model } = new Watch()
    .keep(threeServers, 4000)
    .keep(knowing(sources, threeServers.kill('n3')), 20_000).replay;
  const incidents = advanceIncidents(new Map(), findings, model);
  expect(incidents.get('streamsDropped:')?.findings.map(({ code }) => code)).toEqual([
    'streamsDropped',
    'clusterUnrecognised',
  ]);
  expect(incidents.has('serverDown:n3')).toBe(true);
});
