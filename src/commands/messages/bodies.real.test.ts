import '#testing/engine/websocket.ts';
import { headers as natsHeaders } from 'nats.ws';
import { deflateSync, gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ask, everything, keyOf, readingCluster } from '#testing/engine/reading.ts';
import { createCommands } from '#commands/create-commands.ts';

describeLines('2.10')('bodies and headers on nats-server %s', (line) => {
  const { api, copies, connected, publish, cluster } = readingCluster(line, () => Promise.resolve(createCommands));

  it('payloads are returned as stored regardless of their headers, and decompressed if they are compressed', async () => {
    await api('STREAM.CREATE.BODIES', { name: 'BODIES', subjects: ['BODIES.>'], allow_direct: true });
    const packed = gzipSync('{"hello":"world"}');
    const sent = natsHeaders();
    sent.append('Content-Encoding', 'gzip');
    await publish('BODIES.gzip', packed, { headers: sent });
    await publish('BODIES.liar', 'plain', { headers: sent });
    await publish('BODIES.empty');
    // Headers that the client library would refuse to send or parse.
    const block = 'NATS/1.0\r\nbad name: 1\r\nNats-Msg-Id: raw\r\n\r\n';
    const { clientPort } = cluster().server(await cluster().waitForMetaLeader());
    const hasRaw = async () => {
      if ((await copies('BODIES'))[0]?.messages === 4) return true;
      await publishRaw(clientPort, cluster().logins.app, 'BODIES.raw', block, 'raw');
      return false;
    };
    // Retry, because there is no ack and the subject may not have reached that server yet. The message ID prevents
    // duplicates.
    await waitFor(hasRaw, { what: 'the fourth body', intervalMs: 500 });
    const { page } = await connected((rows) => rows.some(({ name }) => name === 'BODIES'));
    const read = await ask(page, 'messagePage', everything('BODIES'));
    expect(read.messages.map(({ subject, size }) => [subject, size])).toEqual([
      ['BODIES.gzip', packed.length],
      ['BODIES.liar', 5],
      ['BODIES.empty', 0],
      ['BODIES.raw', 3],
    ]);
    const one = (seq: number) => ask(page, 'message', { stream: keyOf('BODIES'), at: { kind: 'sequence', seq } });
    const opened = (await one(1))?.opened;
    expect(opened).toMatchObject({ kind: 'opened', packing: 'gzip', whole: true });
    expect(opened?.kind === 'opened' && new TextDecoder().decode(opened.bytes)).toBe('{"hello":"world"}');
    expect((await one(2))?.opened).toBeNull();
    expect((await one(4))?.headers).toEqual({
      kind: 'read',
      fields: [
        ['bad name', '1'],
        ['Nats-Msg-Id', 'raw'],
      ],
    });
    // The session still works.
    expect((await ask(page, 'messagePage', everything('BODIES'))).messages).toHaveLength(4);
  });

  it('each compression format is decompressed if the browser or a library supports it, and named otherwise', async () => {
    await api('STREAM.CREATE.PACKED', { name: 'PACKED', subjects: ['PACKED.>'], allow_direct: true });
    const hello = '{"hello":"zstd"}';
    const bodies = {
      gzip: gzipSync(hello),
      zlib: deflateSync(hello),
      // The zstd payload was generated with the zstd CLI; the others are just the magic bytes of their format.
      zstd: Buffer.from('KLUv/QRogQAAeyJoZWxsbyI6InpzdGQifcZFDo4=', 'base64'),
      s2: Buffer.from([0xff, 6, 0, 0, 0x53, 0x32, 0x73, 0x54, 0x77, 0x4f, 0, 1]),
      snappy: Buffer.from([0xff, 6, 0, 0, 0x73, 0x4e, 0x61, 0x50, 0x70, 0x59, 0, 1]),
      lz4: Buffer.from([0x04, 0x22, 0x4d, 0x18, 0x64, 0x40, 0xa7, 0, 0, 0, 0]),
    };
    for (const [packing, body] of Object.entries(bodies)) await publish(`PACKED.${packing}`, body);
    const { page } = await connected((rows) => rows.some(({ name }) => name === 'PACKED'));
    for (const packing of Object.keys(bodies)) {
      const at = { kind: 'last', subject: `PACKED.${packing}` } as const;
      const opened = (await ask(page, 'message', { stream: keyOf('PACKED'), at }))?.opened;
      if (['gzip', 'zlib', 'zstd'].includes(packing)) {
        expect(opened).toMatchObject({ kind: 'opened', packing, whole: true });
        expect(opened?.kind === 'opened' && new TextDecoder().decode(opened.bytes)).toBe(hello);
      } else expect(opened).toEqual({ kind: 'notOpened', packing });
    }
  });
});

/** Publishes a message with a raw header block. */
async function publishRaw(
  port: number,
  login: { readonly user: string; readonly password: string },
  subject: string,
  block: string,
  body: string,
): Promise<void> {
  const { connect } = await import('node:net');
  await new Promise<void>((resolve, reject) => {
    const socket = connect(port, '127.0.0.1');
    const hello = { user: login.user, pass: login.password, verbose: false, headers: true };
    socket.on('error', reject);
    socket.on('data', (data) => {
      if (!data.toString().includes('PONG')) return;
      socket.end();
      resolve();
    });
    socket.write(
      `CONNECT ${JSON.stringify({ ...hello, lang: 'node', version: '1', protocol: 1 })}\r\n` +
        `HPUB ${subject} ${block.length} ${block.length + body.length}\r\n${block}${body}\r\nPING\r\n`,
    );
  });
}
