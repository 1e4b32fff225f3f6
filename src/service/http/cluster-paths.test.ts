import { ServerResponse } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { requestFrom } from '#testing/http-request.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import type { ServedCluster } from '#service/served-cluster.ts';
import { Walls } from '#service/walls/walls.ts';
import { serveOutsideClusters } from './cluster-paths.ts';

it.each([
  ['prod', [], null],
  ['prod', ['staging'], 'clusters/prod/wall.html?wall=provisioned'],
  ['staging', ['prod'], 'clusters/prod/wall.html?wall=provisioned'],
  ['staging', [], 'clusters/prod/wall.html?wall=provisioned'],
])('a wall of prod without the prefix, in a service of %s and %j, moves to %s', async (first, others, location) => {
  const walls = await Walls.open({ stateFolder: temporaryFolder(), now: Date.now, warn: vi.fn() });
  onTestFinished(() => walls.close());
  walls.provision('code', 'prod');
  const served = (id: string) => ({ id }) as unknown as ServedCluster;
  const request = Object.assign(requestFrom('127.0.0.1'), { url: '/wall.html?wall=provisioned' });
  const response = new ServerResponse(request).setHeader('Vary', '*');
  const pages = new Map([['/wall.html', Buffer.from('')]]);
  serveOutsideClusters({ pages, walls, clusters: [served(first), ...others.map(served)] }, request, response);
  expect(response.getHeader('Location') ?? null).toBe(location);
});
