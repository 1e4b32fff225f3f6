import { describe, expect, it } from 'vitest';
import type { RestoreReport } from '#domain/backups/backup.ts';
import type { JobEnd } from '#domain/account/client-queries.ts';
import { recordedBackup } from '#testing/backups.ts';
import { failing, replyOf } from '#testing/command-session.ts';
import {
  chosenBackup,
  emptyPayload,
  jsonPayload,
  newest,
  refusal,
  restoreOf,
  restoreSession,
  type BeginRestore,
} from '#testing/restore-session.ts';
import type { TransportError } from '#transport/transport.ts';
import { AccountConnections } from '#commands/account-connections.ts';
import { createCommands } from '#commands/create-commands.ts';
import { Jobs } from '#commands/account/jobs.ts';
import { RestoreRun } from './restore-run.ts';

type World = Awaited<ReturnType<typeof prepared>>;
type Files = Parameters<Awaited<ReturnType<typeof restoreSession>>['run']>[1];
type At = Parameters<Awaited<ReturnType<typeof restoreSession>>['run']>[2];
type Stage = RestoreReport['stage'];

const { data } = recordedBackup('2.15.1');
const requested = 'RESTORE.SHELF';
const deleted = 'DELETE.SHELF';
const back = { messages: 10, firstSeq: 2, lastSeq: 12, consumers: 1 };
/** The state of a same-named stream that an application created, with one message so far. */
const another = { firstSeq: 1, lastSeq: 1, gone: new Set<number>(), consumers: [], lastTime: newest + 1 };
const noSpace = refusal(10_023, 'insufficient resources, see /var/lib/nats/jetstream');
const asText = { kind: 'failed', code: 10_023, description: 'insufficient resources, see …/jetstream' };

/** Runs the restore as a job, which ends when its connection is lost. */
const begin: BeginRestore = (deps, order, changed) => {
  const jobs = new Jobs(deps.clock, new AbortController().signal);
  const id = jobs.start(({ signal, changed: news }) => {
    const tell = () => {
      news();
      changed(restore.report);
    };
    const pipe = { ...deps, senders: new AccountConnections(deps) };
    const restore = new RestoreRun(pipe, { ...order, command: restoreOf }, tell, signal);
    return { report: () => ({ report: restore.report }), run: () => restore.run(), link: order.transport };
  });
  const ended = async (after = 0): Promise<JobEnd> => {
    const news = await jobs.read(id, after, new AbortController().signal);
    return news?.end ?? ended(news?.revision);
  };
  return { stop: () => jobs.stop(id), ended: ended() };
};

async function prepared() {
  const session = await restoreSession(createCommands);
  return { ...session, run: (...[files, at]: readonly [files?: Files, at?: At]) => session.run(begin, files, at) };
}

describe('a restore', () => {
  it('without errors is checked, sent once, verified and reported with the restored contents', async () => {
    const { run, asked, sent } = await prepared();
    const { report, stages, end } = await run();
    expect(report).toMatchObject({
      outcome: { kind: 'verified', result: { kind: 'restored', messages: 10 } },
      ...{ expected: back, found: back, fault: null, left: null },
    });
    expect(stages).toEqual(['checking', 'sending', 'restoring', 'looking', 'done']);
    expect(end).toEqual({ kind: 'done' });
    expect(asked()).toEqual([requested]);
    expect(sent.map(({ size }) => size)).toEqual([100, 100, 100, 100, 100, 100, 100, 100, 14, 0]);
  });

  it('resends the first chunk if it has no responders, and sends no other until it is acknowledged', async () => {
    const { run, script, asked, sent } = await prepared();
    const replies = ['nobody' as const, 'nobody' as const];
    script.piece = () => replies.shift() ?? emptyPayload;
    expect((await run()).report).toMatchObject({ outcome: { kind: 'verified' }, bytes: 814 });
    expect(sent.map(({ number }) => number)).toEqual([1, 1, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0]);
    expect(asked()).toEqual([requested]);
  });

  it('fails if a later chunk has no responders, because a resend would be out of order', async () => {
    const { run, script, sent } = await prepared();
    script.piece = (number) => (number === 2 ? 'nobody' : emptyPayload);
    expect((await run()).report).toMatchObject({ outcome: { kind: 'failed', description: 'noResponders' } });
    expect(sent.filter(({ number }) => number === 2)).toHaveLength(1);
  });

  it('waits for consumers that appear slightly later', async () => {
    const { run, script, stand, clock } = await prepared();
    script.end = () => {
      const stream = stand({ consumers: [] });
      clock.after(300, () => (stream.consumers = ['reader']));
      return jsonPayload({ config: {} });
    };
    const { report } = await run();
    expect(report).toMatchObject({ outcome: { kind: 'verified' }, found: back, left: null });
  });

  it.each([
    ['whose consumers never appear', { consumers: [] }, { ...back, consumers: 0 }],
    ['that restored fewer messages', { lastSeq: 11 }, { ...back, messages: 9, lastSeq: 11 }],
  ])('%s reports what was found and deletes nothing', async (_, change, found) => {
    const { run, script, stand, asked } = await prepared();
    script.end = () => (stand(change), jsonPayload({ config: {} }));
    const { report } = await run();
    expect(report).toMatchObject({ outcome: { kind: 'notVerified', reason: 'holdsLess' }, found, left: null });
    expect(asked()).toEqual([requested]);
  });

  it.each([
    ['an unreadable response', new Uint8Array([1, 2, 3])],
    ['an empty response', emptyPayload],
    ['something else', jsonPayload([])],
  ])('that ends with %s is verified by reading the stream', async (_, word) => {
    const { run, script, stand } = await prepared();
    script.end = () => (stand(), word);
    expect((await run()).report).toMatchObject({ outcome: { kind: 'verified' }, found: back, left: null });
  });
});

describe('an invalid or damaged file', () => {
  it.each([
    ['damaged', chosenBackup(data.with(400, 1))],
    ['truncated', chosenBackup(data.slice(0, 500))],
    ['notArchive', chosenBackup(new Uint8Array(2000).fill(65))],
    ['notArchive', { name: 'a.tar', content: new Blob(['x'.repeat(600)]) }],
    ['cut', { name: 'a.tar', content: chosenBackup().content.slice(0, 2100) }],
  ] as const)('is reported as such (%s) without contacting a server', async (fault, file) => {
    const { run, asked } = await prepared();
    const { report, end } = await run([file]);
    expect(report).toMatchObject({ stage: 'checking', fault, outcome: null, left: null, found: null });
    expect(end).toEqual({ kind: 'failed', failure: { kind: 'unreadable' } });
    expect(asked()).toEqual([]);
  });

  it('is not sent if the restore is stopped while it is being read', async () => {
    const { run, asked } = await prepared();
    const { report, end } = await run([chosenBackup()], (_stage, stop) => stop());
    expect(report).toMatchObject({ stage: 'checking', fault: null, outcome: null, left: null });
    expect(end).toEqual({ kind: 'stopped' });
    expect(asked()).toEqual([]);
  });

  it('ends the restore if it vanishes from disk during the upload, and the partial stream is removed', async () => {
    const world = await prepared();
    const { content } = chosenBackup();
    const state = { isGone: false };
    const slice = content.slice.bind(content);
    // The tar reader takes slices of slices.
    content.slice = (...range) => {
      const part = slice(...range);
      const inner = part.slice.bind(part);
      part.slice = (...within) => {
        if (state.isGone) throw new Error('gone');
        return inner(...within);
      };
      return part;
    };
    world.script.isKept = false;
    const { report } = await world.run([{ name: 'a.tar', content }], (stage) => {
      state.isGone = stage === 'sending';
      world.script.isKept = state.isGone || world.script.isKept;
    });
    expect(report).toMatchObject({
      ...{ stage: 'done', fault: 'unreadable', left: 'removed', found: null },
      outcome: { kind: 'notVerified', reason: 'calledOff' },
    });
  });
});

describe('a restore that does not start', () => {
  it('because a stream with that name has appeared sends no request', async () => {
    const { run, stand, asked, isThere } = await prepared();
    const { report } = await run([chosenBackup()], () => void stand());
    expect(report).toMatchObject({ stage: 'done', outcome: { kind: 'aborted', reason: 'nameInUse' }, left: null });
    expect([asked(), isThere()]).toEqual([[], true]);
  });

  it("because the server refuses it reports the server's error and changes nothing", async () => {
    const { run, script, asked } = await prepared();
    script.request = () => replyOf(noSpace);
    const { report, stages } = await run();
    expect(report).toMatchObject({ outcome: asText, left: null, found: null });
    expect(stages).toEqual(['checking', 'done']);
    expect(asked()).toEqual([requested]);
  });

  it.each<[TransportError, object]>([
    [{ code: 'notConnected' }, { kind: 'aborted', reason: 'linkNotLive' }],
    [{ code: 'closed' }, { kind: 'aborted', reason: 'linkNotLive' }],
    [{ code: 'noResponders' }, { kind: 'failed', description: 'noResponders' }],
    [
      { code: 'denied', operation: 'publish' },
      { kind: 'failed', description: 'denied' },
    ],
    [
      { code: 'requestTooLarge', limitBytes: 1 },
      { kind: 'failed', description: 'requestTooLarge' },
    ],
  ])('because the request is not delivered ($code) changes nothing', async (error, outcome) => {
    const { run, script, asked } = await prepared();
    script.request = () => failing(error);
    expect((await run()).report).toMatchObject({ stage: 'done', outcome, left: null, found: null });
    expect(asked()).toEqual([requested]);
  });
});

describe('a request whose response is lost or unreadable', () => {
  const answers = [
    ['lost', failing({ code: 'timeout' })],
    ['unknown', failing({ code: 'outcomeUnknown' })],
    ['unreadable', replyOf({})],
    ['nonsense', replyOf('words')],
  ] as const;

  it.each(answers)('(%s) frees the name reserved for it', async (_, answer) => {
    const { run, script, asked } = await prepared();
    script.request = () => ((script.isKept = true), answer);
    const { report, stages } = await run();
    expect(report).toMatchObject({ outcome: { kind: 'notVerified', reason: 'timeout' }, left: 'removed' });
    expect(stages).toEqual(['checking', 'removing', 'done']);
    expect(asked()).toEqual([requested, deleted]);
  });

  it.each(answers)('(%s) leaves nothing behind if no name was reserved', async (_, answer) => {
    const { run, script } = await prepared();
    script.request = () => answer;
    expect((await run()).report).toMatchObject({ left: 'nothing' });
  });

  it.each(answers)(
    '(%s) does not touch a stream with one new message that another client created in the meantime',
    async (_, answer) => {
      const { run, script, stand, asked, isThere } = await prepared();
      script.request = () => (stand(another), answer);
      expect((await run()).report).toMatchObject({ left: 'there' });
      expect([asked(), isThere()]).toEqual([[requested], true]);
    },
  );
});

/** Failures during the upload, with the expected outcomes. */
const troubles: Readonly<
  Record<string, { readonly happens: (world: World, stop: () => void) => void; outcome: object }>
> = {
  'that is cancelled': {
    happens: (_world, stop) => stop(),
    outcome: { kind: 'notVerified', reason: 'calledOff' },
  },
  'whose connection is lost and comes back': {
    happens: ({ lose }) => lose(1000),
    outcome: { kind: 'notVerified', reason: 'connectionLost' },
  },
  'whose data the server rejects': {
    happens: ({ script }) => (script.piece = () => jsonPayload(noSpace)),
    outcome: asText,
  },
  'whose data an old server rejects in plain text': {
    happens: ({ script }) => (script.piece = () => new TextEncoder().encode("-ERR 'no space on /data/js/x'")),
    outcome: { kind: 'failed', code: null, description: "-ERR 'no space on …/x'" },
  },
  'whose data has no responders': {
    happens: ({ script }) => (script.piece = () => 'nobody'),
    outcome: { kind: 'failed', description: 'noResponders' },
  },
  'whose data is not acknowledged': {
    happens: ({ script }) => (script.piece = (number) => (number < 3 ? emptyPayload : null)),
    outcome: { kind: 'notVerified', reason: 'connectionLost' },
  },
};

describe.each(Object.entries(troubles))('a restore %s during the upload', (_, { happens, outcome }) => {
  const on = (world: World, also: () => void) => (stage: Stage, stop: () => void) => {
    if (stage !== 'sending') return;
    happens(world, stop);
    also();
  };

  it('frees the name reserved for it', async () => {
    const world = await prepared();
    const { report, stages } = await world.run(
      [chosenBackup()],
      on(world, () => (world.script.isKept = true)),
    );
    expect(report).toMatchObject({ stage: 'done', outcome, left: 'removed', found: null, fault: null });
    expect(stages.slice(-2)).toEqual(['removing', 'done']);
    expect(world.asked()).toEqual([requested, deleted]);
  });

  it('removes the partial stream', async () => {
    const world = await prepared();
    const { report } = await world.run(
      [chosenBackup()],
      on(world, () => world.stand({ lastSeq: 5, gone: new Set() })),
    );
    expect(report).toMatchObject({ outcome, left: 'removed' });
    expect(world.isThere()).toBe(false);
  });

  it.each([
    ['has more messages', { lastSeq: 13 }],
    ['has a message newer than the backup', another],
    ['is empty but once had a message', { ...another, firstSeq: 2 }],
    ['has other consumers, too', { consumers: ['reader', 'other'] }],
    ['is configured differently', { config: { max_msgs: 5 } }],
  ])('does not touch a stream created by another client, which %s', async (__, change) => {
    const world = await prepared();
    const { report } = await world.run(
      [chosenBackup()],
      on(world, () => world.stand(change)),
    );
    expect(report).toMatchObject({ outcome, left: 'there' });
    expect([world.asked(), world.isThere()]).toEqual([[requested], true]);
  });
});

describe('losing the connection', () => {
  it('permanently during the upload leaves the state unknown and deletes nothing', async () => {
    const world = await prepared();
    const { report, end } = await world.run([chosenBackup()], (stage) => {
      if (stage === 'sending') world.lose();
    });
    expect(report).toMatchObject({
      ...{ stage: 'done', left: 'unknown', found: null },
      outcome: { kind: 'notVerified', reason: 'connectionLost' },
    });
    expect(end).toEqual({ kind: 'failed', failure: { kind: 'connectionLost' } });
    expect(world.asked()).toEqual([requested]);
  });

  it.each([7000, 14_000, 14_600, 15_000, 20_000, 22_500])(
    'for %d ms does not delete a stream that another client created in the meantime',
    async (backAfter) => {
      const world = await prepared();
      const { report } = await world.run([chosenBackup()], (stage) => {
        if (stage !== 'sending') return;
        world.stand(another);
        world.lose(backAfter);
      });
      expect(['there', 'unknown']).toContain(report.left);
      expect([world.asked(), world.isThere()]).toEqual([[requested], true]);
    },
  );

  it('after the upload deletes nothing, and the result is verified', async () => {
    const world = await prepared();
    world.script.end = () => (world.stand(), null);
    const { report } = await world.run([chosenBackup()], (stage) => {
      if (stage === 'restoring') world.clock.after(10, () => world.lose(2000));
    });
    expect(report).toMatchObject({ outcome: { kind: 'verified' }, found: back, left: null });
    expect(world.asked()).toEqual([requested]);
  });

  it('permanently after the upload is reported and deletes nothing', async () => {
    const world = await prepared();
    const { report } = await world.run([chosenBackup()], (stage) => {
      if (stage === 'restoring') world.lose();
    });
    expect(report).toMatchObject({
      ...{ stage: 'done', found: null, left: null },
      outcome: { kind: 'notVerified', reason: 'connectionLost' },
    });
    expect(world.asked()).toEqual([requested]);
  });
});

describe('a fully uploaded restore', () => {
  it('can no longer be stopped', async () => {
    const { run, asked } = await prepared();
    const { report, end } = await run([chosenBackup()], (stage, stop) => {
      if (stage === 'restoring' || stage === 'looking') stop();
    });
    expect(report).toMatchObject({ outcome: { kind: 'verified' }, found: back, left: null });
    expect(end).toEqual({ kind: 'stopped' });
    expect(asked()).toEqual([requested]);
  });

  it.each<readonly [what: string, left: string, leave: (world: World) => void]>([
    ['nothing', 'nothing', () => undefined],
    ['a reserved name', 'removed', ({ script }) => void (script.isKept = true)],
    ['all of its messages', 'removed', ({ stand }) => void stand()],
    ['more than its messages', 'there', ({ stand }) => void stand({ lastSeq: 20 })],
  ])('fails if the server cannot create the stream, and leaves %s: %s', async (_, left, leave) => {
    const world = await prepared();
    world.script.end = () => {
      leave(world);
      return jsonPayload(noSpace);
    };
    const { report } = await world.run();
    expect(report).toMatchObject({ stage: 'done', outcome: asText, left, found: null });
    expect(world.asked()).toEqual(left === 'removed' ? [requested, deleted] : [requested]);
  });
});
