// @vitest-environment jsdom
import { act, cleanup, render, screen } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { TopicName } from '#contract/contract.ts';
import { streamKey } from '#domain/base/ids.ts';
import { protocolVersion, type FromEngine, type ToEngine } from '#engine/protocol.ts';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import type { EngineListener } from '#state/engine/engine-port.ts';
import { useLateMarks } from './use-late-marks.ts';
import { useIsRecognised, useStoreKey } from './use-rows.ts';
import { useStream, useStreams } from './use-streams.ts';

const key = (name: string) => streamKey('' as never, 'APP' as never, name as never);
const row = (name: string, messages = 0) => ({ key: key(name), name, messages });

function start(topic: TopicName = 'streams') {
  const seen: ToEngine[] = [];
  let listener: EngineListener | undefined;
  const client = new EngineClient((given) => {
    listener = given;
    return {
      post: (message) => void seen.push(message),
      close: () => undefined,
    };
  }, 'b');
  const hear = (message: FromEngine) => {
    act(() => {
      listener!.message(message);
    });
  };
  hear({ type: 'hello', protocol: protocolVersion, build: 'b', entry: 'full' });
  hear({ type: 'status', status: { ...closed, link: 'live' } });
  const seqs: Record<number, number> = {};
  const sayOn =
    (watch: number, topic: TopicName) =>
    (...rows: readonly { readonly handle: number; readonly row: unknown }[]) => {
      seqs[watch] = (seqs[watch] ?? 0) + 1;
      hear({
        type: 'patch',
        watch,
        topic,
        epoch: 1,
        seq: seqs[watch],
        count: rows.length,
        rows,
        gone: [],
        last: true,
      });
    };
  return { client, heard: seen, say: sayOn(1, topic), sayOn };
}

const closed = {
  connectedTo: null,
  identity: null,
  problem: null,
  nextAttemptIn: null,
  traffic: { requests: 0, bytesIn: 0, undecodable: 0 },
};

const drawn = vi.fn<(name: string) => void>();
function One({ name }: { readonly name: string }) {
  const stream = useStream(key(name));
  drawn(name);
  return <p>{`${name} ${stream === undefined ? 'loading' : stream === null ? 'missing' : 'known'}`}</p>;
}
function Marks() {
  const reported = useStreams().rows.map(({ name, mark, health }) => `${name} ${mark} ${health}`);
  return <p>{reported.join(', ')}</p>;
}
function GreenStreams() {
  const { rows } = useLateMarks(useStreams());
  const green = rows.filter(({ mark }) => mark === 'ok').map(({ name }) => name);
  return <p>{`green: ${green.sort().join(', ')}`}</p>;
}
function Key() {
  return <p>{`${useStoreKey() ?? 'no key'}, ${useIsRecognised() ? 'recognised' : 'open'}`}</p>;
}
function All() {
  return <p>{`${String(useStreams().rows.length)} streams`}</p>;
}

afterEach(() => {
  cleanup();
  drawn.mockClear();
});

describe('row hooks', () => {
  it('distinguish a missing row from one that is still loading', () => {
    const { client, say } = start();
    render(
      <EngineProvider client={client}>
        <One name="a" />
        <One name="b" />
      </EngineProvider>,
    );
    expect(screen.getByText('a loading')).toBeDefined();
    say({ handle: 0, row: row('a') });
    expect(screen.getByText('a known')).toBeDefined();
    expect(screen.getByText('b missing')).toBeDefined();
    client.close();
  });

  it('share one watch and re-render only the components that use a changed row', () => {
    const { client, heard: seen, say } = start();
    render(
      <EngineProvider client={client}>
        <One name="a" />
        <One name="b" />
        <All />
      </EngineProvider>,
    );
    say({ handle: 0, row: row('a') }, { handle: 1, row: row('b') });
    expect(screen.getByText('2 streams')).toBeDefined();
    drawn.mockClear();
    say({ handle: 1, row: row('b', 7) });
    expect(drawn.mock.calls).toEqual([['b']]);
    expect(seen.flatMap((message) => (message.type === 'watch' ? message.topic : []))).toEqual(['streams', 'cluster']);
    client.close();
  });

  it('keep the draft storage key while a new engine identifies the cluster', () => {
    const { client, say } = start('cluster');
    render(
      <EngineProvider client={client}>
        <Key />
      </EngineProvider>,
    );
    const report = [null, '~1', null, '~2'].map((store) => {
      say({ handle: 0, row: { store } });
      return screen.getByText(/,/).textContent;
    });
    expect(report).toEqual(['no key, open', '~1, recognised', '~1, open', '~2, recognised']);
    client.close();
  });

  describe("do not turn a late server's stream green again before its new row arrives", () => {
    const cluster = aCluster().withServers('n1', 'n2', 'n3').withStream('HERE', ['n2']).withStream('THERE', ['n1']);
    const killed = cluster.kill('n2');
    const lateServer = [...cluster.poll(0), ...killed.nextPoll(2_000)];

    it.each([
      ['when the server is down', killed.nextPoll(4_000), 'green: THERE'],
      ['when the connection falls silent', [{ kind: 'link', at: at(4_000), link: 'stale' } as const], 'green:'],
    ])('%s', (_, next, expected) => {
      const { client, say, sayOn } = start();
      render(
        <EngineProvider client={client}>
          <GreenStreams />
        </EngineProvider>,
      );
      say(...[...modelOf(cluster.poll(0), 100).streams.values()].map((row, handle) => ({ handle, row })));
      const models = [
        modelOf(cluster.poll(0), 100),
        modelOf(lateServer, 2_100),
        modelOf([...lateServer, ...next], 4_100),
      ];
      const [before, late, after] = models.map(({ link, rounds, summary }) => {
        sayOn(2, 'cluster')({ handle: 0, row: { link, rounds: [...rounds.values()], summary } });
        return screen.getByText(/green/).textContent.trim();
      });
      expect([before, late]).toEqual(['green: HERE, THERE', 'green: THERE']);
      expect(after).toBe(expected);
      client.close();
    });
  });

  it('do not show rows from a lost engine as healthy', () => {
    vi.useFakeTimers();
    const { client, say } = start();
    const cluster = aCluster().withServers('n1', 'n2', 'n3').withStream('ORDERS', ['n1', 'n2', 'n3']);
    const [stream] = [...modelOf(cluster.poll(0), 100).streams.values()];
    render(
      <EngineProvider client={client}>
        <Marks />
      </EngineProvider>,
    );
    say({ handle: 0, row: stream });
    expect(screen.getByText('ORDERS ok healthy')).toBeDefined();
    act(() => {
      vi.advanceTimersByTime(4_000);
    });
    expect(screen.getByText('ORDERS unknown unknown')).toBeDefined();
    say({ handle: 0, row: stream });
    expect(screen.getByText('ORDERS ok healthy')).toBeDefined();
    client.close();
    vi.useRealTimers();
  });
});
