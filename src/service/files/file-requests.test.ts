import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { MessageChannel } from 'node:worker_threads';
import { describe, expect, it, onTestFinished } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { err, ok } from '#lib/result.ts';
import { FakeLinkClock } from '#testing/fakes/fake-link.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { linkOver } from '#service/clusters/calls.ts';
import { AwaitedRanges } from './awaited-ranges.ts';
import { Downloads, reservedBytes } from './downloads.ts';
import { fileCalls, type FileCalls } from './file-calls.ts';
import { serveFileRequest } from './file-requests.ts';

const bytes = (text: string) => new TextEncoder().encode(text);

/** `room`: how many bytes the disk has beyond the reserve. */
async function world(room = 1000, folder = join(temporaryFolder(), 'downloads')) {
  const clock = new FakeLinkClock();
  const warnings: string[] = [];
  const stored = () => readdirSync(folder).map((name) => statSync(join(folder, name)));
  const freeBytes = () => Promise.resolve(stored().reduce((free, { size }) => free - size, reservedBytes + room));
  const downloads = await Downloads.open({ folder, clock, freeBytes, warn: (text) => warnings.push(text) });
  const awaited = new AwaitedRanges(clock);
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  linkOver(port1, () => fileCalls({ awaited, downloads }));
  const files = linkOver<FileCalls>(port2, () => ({}));
  const served: Promise<void>[] = [];
  const server = createServer((request, response) => {
    const person = request.headers['from'] ?? 'ann';
    served.push(serveFileRequest(files, person, new URL(request.url!, 'http://page'), request, response));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const begin = (address: string, init?: RequestInit) =>
    fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${address}`, init);
  async function ask(address: string, init?: RequestInit) {
    const response = await begin(address, init);
    const text = await response.text();
    await Promise.all(served);
    return { status: response.status, headers: Object.fromEntries(response.headers), text };
  }
  async function offer(text: string) {
    const sink = downloads.openDownload('ann');
    void sink.write(bytes(text));
    const link = await sink.finish();
    return link.ok && 'address' in link.value ? link.value.address : link;
  }
  return { clock, folder, warnings, downloads, awaited, stored, begin, ask, offer };
}

describe('a download', () => {
  it('is a private file, served as an attachment with its head first', async () => {
    const { downloads, stored, ask } = await world();
    const sink = downloads.openDownload('ann');
    await Promise.all([sink.write(bytes('one ')), sink.write(bytes('two'))]);
    const { value } = (await sink.finish(bytes('head '))) as { value: { address: string; size: number } };
    expect([value.size, ...stored().map(({ mode }) => mode & 0o777)]).toEqual([12, 0o600]);
    expect(await ask(value.address)).toMatchObject({
      text: 'head one two',
      headers: { 'content-disposition': 'attachment', 'content-type': 'application/octet-stream' },
    });
  });

  it('does not exist for anyone but the person who started it', async () => {
    const { ask, offer } = await world();
    const address = (await offer('text')) as string;
    expect(await ask(address, { headers: { from: 'bob' } })).toMatchObject({ status: 404 });
    expect(await ask(address)).toMatchObject({ status: 200, text: 'text' });
  });

  it('may be empty', async () => {
    const { ask, offer } = await world();
    expect(await ask((await offer('')) as string)).toMatchObject({ status: 200, text: '' });
  });

  it('expires after an hour', async () => {
    const { clock, folder, ask, offer } = await world();
    const check = `${(await offer('data')) as string}?check`;
    await clock.pass(59 * 60_000);
    expect(await ask(check)).toMatchObject({ status: 200 });
    await clock.pass(60_000);
    expect(await ask(check)).toMatchObject({ status: 404 });
    await waitFor(() => readdirSync(folder).length === 0, { what: 'the file is removed' });
  });

  it('leaves nothing when it is discarded, even if a write comes late', async () => {
    const { downloads, stored } = await world();
    const sink = downloads.openDownload('ann');
    await Promise.all([sink.write(bytes('one')), sink.discard(), sink.write(bytes('two'))]);
    expect(stored()).toEqual([]);
  });

  it('survives neither a stop nor a kill of the service', async () => {
    const folder = join(temporaryFolder(), 'downloads');
    mkdirSync(folder);
    writeFileSync(join(folder, 'left-behind'), 'data');
    const { downloads, stored, offer } = await world(1000, folder);
    expect(stored()).toEqual([]);
    await offer('data');
    await downloads.close();
    expect(existsSync(folder)).toBe(false);
  });

  it('never uses the reserve, and displaces only downloads that have been saved', async () => {
    const { downloads, ask, offer } = await world(10);
    const first = (await offer('123456')) as string;
    await ask(`${first}?check`);
    const sink = downloads.openDownload('ann');
    await sink.write(bytes('12345'));
    expect(await sink.finish()).toEqual(err('diskFull'));
    await ask(first);
    expect(await ask((await offer('12345')) as string)).toMatchObject({ text: '12345' });
    expect(await ask(first)).toMatchObject({ status: 404 });
  });

  it('reports why it cannot be written', async () => {
    const { downloads, warnings, offer } = await world();
    await downloads.close();
    expect(await offer('data')).toEqual(err('diskFailed'));
    expect(warnings).toEqual([expect.stringContaining('ENOENT')]);
  });
});

describe('a download that is streamed', () => {
  const content = new Uint8Array(randomBytes(3_000_000));

  /** Writes all bytes, and reads as many as a browser may have before the file is finished. */
  async function begun() {
    const at = await world(content.length);
    const sink = at.downloads.openDownload('ann');
    await sink.write(content.slice(0, 10));
    const link = sink.stream!(content.length);
    const reader = (await at.begin(link.address)).body!.getReader();
    await sink.write(content.slice(10));
    let received = Buffer.alloc(0);
    while (received.length < content.length - 1) received = Buffer.concat([received, (await reader.read()).value!]);
    expect(received.equals(content.subarray(0, -1))).toBe(true);
    return { ...at, sink, link, reader };
  }

  it('gets its last byte when it is finished', async () => {
    const { sink, link, reader } = await begun();
    expect(await sink.finish()).toEqual(ok(link));
    expect([...(await reader.read()).value!]).toEqual([content.at(-1)]);
    expect(await reader.read()).toMatchObject({ done: true });
  });

  it('breaks off when it is discarded, and cannot be fetched again', async () => {
    const { sink, link, reader, ask, stored } = await begun();
    await sink.discard();
    await expect(reader.read()).rejects.toThrow('terminated');
    expect([(await ask(link.address)).status, stored()]).toEqual([404, []]);
  });
});

describe('a range', () => {
  it.each([
    ['abc', 204, 'abc'],
    ['ab', 400, null],
    ['abcd', 400, null],
  ])('of three bytes that is sent as %s gets %i, and cannot be sent again', async (body, status, expected) => {
    const { awaited, ask } = await world();
    const got: unknown[] = [];
    const address = awaited.add(3, (sent) => got.push(sent && new TextDecoder().decode(sent)));
    expect(await ask(address, { method: 'PUT', body })).toMatchObject({ status });
    expect(await ask(address, { method: 'PUT', body: 'abc' })).toMatchObject({ status: 404 });
    expect(got).toEqual([expected]);
  });
});
