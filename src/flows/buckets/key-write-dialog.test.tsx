// @vitest-environment jsdom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { err, ok } from '#lib/result.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { loadEnglishMessages } from '#testing/messages.ts';
import { KeyWriteDialog } from './key-write-dialog.tsx';

const stream = streamKey(domainName(''), accountId('APP'), streamName('BUCKET'));
const mebibyte = 1024 * 1024;

let engine: EngineClient;
beforeAll(async () => {
  await loadEnglishMessages();
  // jsdom has dialog elements but cannot show them.
  HTMLDialogElement.prototype.showModal = () => undefined;
  HTMLDialogElement.prototype.close = () => undefined;
});
afterEach(() => {
  cleanup();
  engine.close();
});

/** Returns the account queries sent to the engine. */
function show(current: Uint8Array | null = null, name = 'key'): readonly unknown[] {
  const dialog = (
    <KeyWriteDialog
      stream={stream}
      name={name}
      current={current && { value: current, revision: 1, at: serverMs(0) }}
      onClose={() => undefined}
    />
  );
  const asked: unknown[] = [];
  engine = new EngineClient(
    () => ({
      post: (message) => {
        if (message.type === 'req' && message.op === 'accountQuery') asked.push(message.args);
      },
      close: () => undefined,
    }),
    'b',
  );
  render(<EngineProvider client={engine}>{dialog}</EngineProvider>);
  return asked;
}

function fileOf(size: number, arrayBuffer = () => Promise.resolve(new ArrayBuffer(size))): File {
  return Object.defineProperties(new File([], 'dump.bin'), {
    size: { value: size },
    arrayBuffer: { value: arrayBuffer },
  });
}

const shown = (text: RegExp) => screen.findByText(text, {}, { timeout: 30_000 });
const write = () => userEvent.click(screen.getByText('Write'));

it('a file too large for any message is rejected without being read, and nothing is written', async () => {
  const asked = show();
  const read = vi.fn<() => Promise<ArrayBuffer>>();
  await userEvent.upload(screen.getByLabelText('Or from a file'), fileOf(65 * mebibyte, read));
  await shown(/dump\.bin is 65.*MiB, over the 64.*MiB limit/);
  await write();
  expect(read).not.toHaveBeenCalled();
  expect(asked).toEqual([]);
});

it('an unreadable file is reported, and another file can then be written', async () => {
  const asked = show();
  const gone = fileOf(3, () => Promise.reject(new DOMException('', 'NotReadableError')));
  await userEvent.upload(screen.getByLabelText('Or from a file'), gone);
  await shown(/dump\.bin cannot be read/);
  await userEvent.click(screen.getByText('Remove'));
  await userEvent.upload(screen.getByLabelText('Or from a file'), fileOf(3));
  await shown(/dump\.bin, 3/);
  await write();
  expect(asked).toMatchObject([{ args: { write: { value: new Uint8Array(3) } } }]);
});

it.for([
  ['binary', [255, 0], '', [255, 0]],
  ['lines', [97, 13, 10], 'a\nb\n', [97, 13, 10, 98, 13, 10]],
] as const)('what was not touched of the value "%s" is written as it was', async ([name, current, typed, written]) => {
  const asked = show(new Uint8Array(current), name);
  if (typed !== '') fireEvent.change(screen.getByLabelText('Value (text)'), { target: { value: typed } });
  await write();
  expect((asked as [{ args: { write: { value: Uint8Array } } }]).map(({ args }) => [...args.write.value])).toEqual([
    written,
  ]);
});

it('another client’s value of one key is forgotten when another key is typed', async () => {
  show(null, '');
  const writes: unknown[] = [];
  const theirs = { seq: 7, time: 0, subject: 'a', headers: [], body: new TextEncoder().encode('other') };
  vi.spyOn(engine, 'request').mockImplementation((_, query?: unknown) => {
    const { name, args } = query as { name: string; args: unknown };
    if (name === 'keyWrite') writes.push(args);
    return Promise.resolve(ok(name === 'message' ? ok(theirs) : err({ kind: 'refused', code: 10071 }))) as never;
  });
  const typeKey = (value: string) => fireEvent.change(screen.getByLabelText('Key'), { target: { value } });
  typeKey('a');
  await write();
  await userEvent.click(await shown(/^Edit theirs$/));
  await shown(/^Theirs, revision 7$/);
  typeKey('b');
  expect(screen.queryByText(/^Theirs/)).toBeNull();
  await write();
  expect(writes).toMatchObject(['a', 'b'].map((key) => ({ key, write: { revision: 0 } })));
});
