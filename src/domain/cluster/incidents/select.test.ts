import { expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { at } from '#testing/builders.ts';
import type { IncidentRecord } from './incident.ts';
import { selectIncident } from './select.ts';

const incident: IncidentRecord = {
  id: 1,
  begin: { kind: 'seen', at: at(0) },
  end: null,
  unseenSince: null,
  hasGap: false,
  servers: [],
  metas: [],
  unavailable: { count: 0, named: [] },
  degraded: { count: 1, named: [], others: [streamKey(domainName(''), accountId('APP'), streamName('ORDERS'))] },
};

it('looks for a text among the streams that pages do not get', () => {
  expect(['orders', 'prices'].map((text) => selectIncident(incident, { text })[0]?.isMatch)).toEqual([true, undefined]);
});
