import { describe, expect, it } from 'vitest';
import { advanceIncidents } from '#domain/cluster/diagnosis/incident-board.ts';
import { clusterRow } from '#engine/session/cluster-row.ts';
import { aCluster, at } from '#testing/builders.ts';
import { Watch } from '#testing/rule-table.ts';
import { link, work } from '#testing/work-states.ts';
import { streamJson } from '#service/api/rows.ts';
import { metricsOf, renderMetrics } from './metrics.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('ORDERS', ['n1', 'n2', 'n3']);

function samplesOf({ replay: { model, findings } }: Watch, name = 'C1'): readonly string[] {
  const incidents = advanceIncidents(new Map(), findings, model);
  const view = { model, incidents, cluster: clusterRow(model, name, null, null, null) };
  return samples(renderMetrics([{ context: null, metrics: metricsOf({ view, webhook: null, now: model.now }) }]));
}

const samples = (text: string) => text.split('\n').filter((line) => line.startsWith('conclave_'));

describe('the metrics', () => {
  it('count incidents, findings, servers and streams, and name no stream', () => {
    const lines = samplesOf(new Watch().keep(three, 10_000).keep(three.kill('n3'), 20_000));
    expect(lines).toEqual(
      expect.arrayContaining([
        'conclave_connected 1',
        'conclave_server_up{server="n1"} 1',
        'conclave_server_up{server="n3"} 0',
        'conclave_meta_spare_peers{domain=""} 0',
        'conclave_streams{state="degraded"} 1',
        'conclave_problems{severity="P1"} 0',
        'conclave_incidents{code="serverSilent",severity="P2",state="open"} 1',
        'conclave_findings{code="streamReduced",severity="P2"} 1',
      ]),
    );
    expect(lines.join()).not.toContain('ORDERS');
  });

  it.each([
    ['one that the others know only by id', three.killAndForget('n3'), 1],
    ['two after a start without quorum', three.killAndForget('n2', 'n3').withMetaLeader(null), 2],
  ])('count missing servers without a name: %s', (_, cluster, missing) => {
    expect(samplesOf(new Watch().keep(cluster, 20_000))).toContain(
      `conclave_servers{state="not_responding"} ${missing}`,
    );
  });

  it('count a stream in the state that its page and the API show', () => {
    const failing = { config: { mirrorOf: 'UP' }, mirror: link({ error: 'stream not found' }) };
    const full = { config: { discard: 'new', maxMessages: 100 } } as const;
    const watch = new Watch().keep(work({ S: failing, UP: full }), 10_000);
    expect(samplesOf(watch)).toEqual(
      expect.arrayContaining(['conclave_streams{state="stalled"} 1', 'conclave_streams{state="full"} 1']),
    );
    expect([...watch.replay.model.streams.values()].map((one) => streamJson(one).state)).toEqual(['stalled', 'full']);
  });

  it('count a late server as up', () => {
    const lines = samplesOf(new Watch().keep(three, 10_000).keep(three.kill('n3'), 2000));
    expect(lines).toContain('conclave_server_up{server="n3"} 1');
    expect(lines).toContain('conclave_problems{severity="P2"} 0');
  });

  it('leave out what is unknown', () => {
    const watch = new Watch().keep(three, 10_000);
    watch.keep((ms) => ({ observations: [{ kind: 'link', at: at(ms), link: 'reconnecting' }] }), 20_000);
    expect(samplesOf(watch).filter((line) => !line.includes('poll_age'))).toEqual([
      'conclave_connected 0',
      'conclave_cluster_info{cluster="C1"} 1',
      expect.stringMatching(/^conclave_data_age_seconds 20\b/),
    ]);
    expect(
      samples(renderMetrics([{ context: null, metrics: metricsOf({ view: null, webhook: null, now: at(0) }) }])),
    ).toEqual(['conclave_connected 0']);
  });

  it('of several clusters are listed together, each with its context', () => {
    const text = renderMetrics(
      ['eu', 'us'].map((context) => ({ context, metrics: metricsOf({ view: null, webhook: null, now: at(0) }) })),
    );
    expect(text.split('\n').slice(1)).toEqual([
      '# TYPE conclave_connected gauge',
      'conclave_connected{context="eu"} 0',
      'conclave_connected{context="us"} 0',
      '',
    ]);
  });

  it('escape labels', () => {
    expect(samplesOf(new Watch().keep(three, 2000), 'a"b\\c\nd')).toContain(
      String.raw`conclave_cluster_info{cluster="a\"b\\c\nd"} 1`,
    );
  });
});
