import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { temporaryFolder } from '#testing/state-folder.ts';
import { knownServers } from './known-servers.ts';
import { replacementsDone } from './state/put-file.ts';

const configured = ['nats://n1:4222'];
const unknown = { wereReached: false, remembered: [] };

/** What the next run finds. */
async function next(folder: string, urls = configured, warn = vi.fn()) {
  await replacementsDone(folder);
  return knownServers(folder, urls, warn);
}

describe('known servers', () => {
  it('are saved only once the cluster has been reached, and then with every change', async () => {
    const folder = temporaryFolder();
    const servers = await next(folder);
    servers.remember(['nats://n2:4222']);
    expect(await next(folder)).toMatchObject(unknown);
    await servers.reached();
    expect(await next(folder)).toMatchObject({ wereReached: true, remembered: ['nats://n2:4222'] });
    servers.remember(['nats://n3:4222']);
    expect(await next(folder)).toMatchObject({ wereReached: true, remembered: ['nats://n3:4222'] });
  });

  it('are not offered for other configured servers, which may belong to another cluster', async () => {
    const folder = temporaryFolder();
    const servers = await next(folder);
    servers.remember(['nats://n2:4222']);
    await servers.reached();
    expect(await next(folder, ['nats://other:4222'])).toMatchObject(unknown);
  });

  it('start empty, with a warning, if the file is damaged', async () => {
    const [folder, warn] = [temporaryFolder(), vi.fn()];
    writeFileSync(join(folder, 'servers.json'), '{"configured":');
    expect(await next(folder, configured, warn)).toMatchObject(unknown);
    expect(warn).toHaveBeenCalledOnce();
  });

  it('only warn if the file cannot be written', async () => {
    const [folder, warn] = [temporaryFolder(), vi.fn()];
    const servers = await next(folder, configured, warn);
    mkdirSync(join(folder, 'servers.json'));
    await servers.reached();
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('Cannot write'));
  });
});
