import { expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { serverName } from '#domain/base/ids.ts';
import { clientOf } from '#testing/recipes/client.ts';
import { bareServers } from '#testing/recipes/servers.ts';
import { served } from './served.ts';

const count = 3000;

it('lists 3,000 streams for an ordinary user within the stated budget', { timeout: 900_000 }, async () => {
  const servers = await bareServers(newestLine, 3);
  for (const server of servers) await server.start(null, [...server.flags, '-m', String(server.place.ports.monitor)]);
  const ask = await clientOf(servers[0], {});
  const create = async (what: string, body: object) =>
    expect(await ask(`$JS.API.${what}`, body)).toHaveProperty('config');
  await expect
    .poll(() => ask('$JS.API.STREAM.CREATE.S0', { name: 'S0', num_replicas: 3 }, 1000))
    .toHaveProperty('config');
  for (let n = 1; n < count; n += 1) await create(`STREAM.CREATE.S${n}`, { name: `S${n}`, storage: 'memory' });

  /** As the servers count them. */
  const requests = async () => {
    let sum = 0;
    for (const { place } of servers) {
      const jsz = await fetch(`http://127.0.0.1:${place.ports.monitor}/jsz`);
      sum += ((await jsz.json()) as { api: { total: number } }).api.total;
    }
    return sum;
  };

  const config = { durable_name: 'C', ack_policy: 'explicit' };
  for (let n = 0; n < count; n += 1) await create(`CONSUMER.CREATE.S${n}.C`, { stream_name: `S${n}`, config });
  const before = await requests();
  const begun = performance.now();
  const { model, codes } = await served({ server: `127.0.0.1:${servers[0].place.ports.client}` });
  await expect.poll(() => model().summary).toMatchObject({ mark: 'ok', streams: count, reading: null });
  await expect.poll(() => performance.now() - begun, { timeout: 70_000 }).toBeGreaterThan(60_000);
  expect((await requests()) - before).toBeLessThanOrEqual(1280);
  expect(model().consumers.size).toBeGreaterThan(0);

  const held = model().servers.get(serverName('n3'))?.singleReplicaCount;
  servers[2]?.process?.kill('SIGKILL');
  await expect.poll(codes).toContain('streamUnreachable');
  const late = await served({ server: `127.0.0.1:${servers[0].place.ports.client}` });
  for (const seen of [late.model, model])
    await expect.poll(() => seen().summary, { timeout: 90_000 }).toMatchObject({ streams: count, unreachable: held });
});
