import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { Knowledge } from '#domain/actions/expected/knowledge.ts';
import { clientOf } from '#testing/recipes/client.ts';
import { bareServers } from '#testing/recipes/servers.ts';
import { served } from './served.ts';

it('tells an ordinary user that a restart has lost a stream', async () => {
  const [server] = await bareServers(newestLine, 1);
  const flags = server.flags.filter((flag) => flag !== '-n' && flag !== 'n1');
  await server.start(null, flags);
  const { create, stream, codes, model } = await served({ server: `127.0.0.1:${server.place.ports.client}` });
  for (const name of ['KEPT', 'LOST']) await create({ name });
  await (
    await clientOf(server, {})
  )('LOST');
  await expect.poll(() => stream('LOST')?.state?.messages).toBe(1);
  const { key } = stream('LOST')!;
  rmSync(`${server.place.dir}/jetstream/$G/streams/LOST`, { recursive: true });
  await server.start(null, flags);
  await expect.poll(codes).toEqual(['streamsDropped']);
  expect(new Knowledge(model()).coversStream(key)).toBe(true);
});
