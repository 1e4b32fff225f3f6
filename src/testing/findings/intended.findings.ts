import { expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { localMs } from '#domain/base/time.ts';
import { isIntended, isProblem, type TriageRequest } from '#domain/cluster/diagnosis/incident.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { metricsOf, renderMetrics } from '#service/metrics/metrics.ts';
import { Announcer } from '#service/webhook/announcer.ts';
import { Reports } from '#service/webhook/reports.ts';
import { served } from '#testing/levels/served.ts';
import { clientOf } from '#testing/recipes/client.ts';
import { bareServers } from '#testing/recipes/servers.ts';
import { temporaryFolder } from '#testing/state-folder.ts';

const long = { timeout: 120_000, interval: 500 };
const reports = new Reports({ url: () => '', tag: { id: 'test', label: null }, targetName: 'test' });

it('keeps intended semaphores quiet over a restart, and announces one more', { timeout: 400_000 }, async () => {
  const [server] = await bareServers(newestLine, 1);
  await server.start(null, server.flags);
  const ask = await clientOf(server, {});
  async function fill(name: string) {
    await ask(`$JS.API.STREAM.CREATE.${name}`, { name, max_msgs: 3, discard: 'new' });
    for (let held = 0; held < 3; held += 1) await ask(name);
  }
  for (const name of 'ABCDEF') await fill(name);
  const flags = { server: `127.0.0.1:${server.place.ports.client}`, state: temporaryFolder() };
  let service = await served(flags);
  const diagnosis = () => service.holder.session!.modules!.get(DiagnosisModule);
  const incidents = () => [...diagnosis().incidents.values()];
  const triage = (request: TriageRequest) =>
    diagnosis().operations.triage!(request, { page: { service: { person: 'ada' } } } as never);

  await expect.poll(service.codes, long).toEqual(['streamFull']);
  const [{ id, code }] = incidents().find(isProblem)!.findings;
  expect(await triage({ intend: id, code, count: 5 })).toMatchObject({ ok: false });
  expect(await triage({ intend: id, code, count: 6 })).toMatchObject({ ok: true });
  await service.stop();

  service = await served(flags);
  const view = () =>
    service.holder.view && {
      model: service.model(),
      cluster: service.holder.view.cluster,
      incidents: diagnosis().incidents,
      findings: diagnosis(),
    };
  const announcer = new Announcer([], 'P2', reports);
  const sent: string[] = [];
  function announced() {
    const messages = announcer.observe({ view: view(), failure: null }, localMs(Date.now()));
    sent.push(...messages.map(({ status, title }) => `${status} ${title}`));
    return sent;
  }
  await expect.poll(() => [announced(), incidents().find(isIntended)?.triage?.by], long).toEqual([[], 'ada']);
  expect([diagnosis().problems?.count, service.model().summary.mark]).toEqual([0, 'ok']);
  const metrics = renderMetrics([
    { context: null, metrics: metricsOf({ view: view(), webhook: null, now: service.model().now }) },
  ]);
  expect(metrics).not.toContain('streamFull');

  await fill('NEW');
  await expect.poll(announced, long).toEqual([expect.stringMatching(/^firing .*NEW is full/)]);
  await ask('$JS.API.STREAM.PURGE.NEW');
  await expect.poll(() => announced().slice(1), long).toEqual([expect.stringMatching(/^resolved .*NEW is full/)]);
  await triage({ withdraw: id });
  await expect.poll(() => incidents().find(isProblem)?.findings[0]).toMatchObject({ id, count: 6 });
});
