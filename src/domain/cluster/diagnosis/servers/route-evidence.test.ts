import { expect, test } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { TopologyLinkState } from '#domain/cluster/topology/topology-model.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { routeEvidence, type RouteFate } from './route-evidence.ts';

/** Seconds since the server's last response, and the state of the route to it. */
type RoutePoll = readonly [number, TopologyLinkState];

function sourcesAt([seconds, state]: RoutePoll): RuleSources {
  const links = [{ kind: 'route', from: 'n1', to: 'n3', state, endStatuses: ['listed', 'silent'] }];
  const survey = { value: { links }, asOf: seconds * 1000 };
  return { links: () => survey, model: { servers: new Map() } } as unknown as RuleSources;
}

test.each<[string, RouteFate, ...RoutePoll[]]>([
  ['a crash', 'closed', [4, 'ended'], [600, 'ended']],
  ['a crash just after a poll of the routes', 'closed', [1, 'oneEnd'], [5, 'ended']],
  ['a freeze', 'open', [5, 'oneEnd']],
  ['a freeze whose routes have timed out', 'closedLater', [5, 'oneEnd'], [90, 'ended'], [95, 'ended']],
  ['routes from before the failure', 'unknown', [-10, 'oneEnd']],
  ['routes that were first polled long afterwards', 'unknown', [120, 'ended']],
])('%s: %s', (_, fate, ...polls) => {
  const judge = routeEvidence();
  const values = polls.map((poll) => judge(serverName('n3'), localMs(0), sourcesAt(poll)));
  expect(values.at(-1)).toMatchObject({ routes: fate });
});
