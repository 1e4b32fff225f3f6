import './engine/websocket.ts';
import { afterEach, expect, test } from 'vitest';
import { report } from '#scripts/test/bench-results.ts';
import { createIngest } from '#collect/intake/ingest.ts';
import { IntakeRecording } from '#collect/intake/recording.ts';
import { configuration, health, liveness, placement, statsz, summary } from '#collect/rounds/requests.ts';
import { runRound, type RoundSpec } from '#collect/rounds/round.ts';
import { serverName } from '#domain/base/ids.ts';
import { advanceModel, initialModelState, type ModelState } from '#domain/cluster/assembly/model-state.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { observe } from '#domain/cluster/facts/observe.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { systemClock } from '#engine/system-clock.ts';
import { connectTransport } from '#transport/connect.ts';
import { generateCluster } from './scripted-server/cluster.ts';
import { startScriptedServer } from './scripted-server/scripted-server.ts';

const rounds = 15;
const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

/** Measures each tier's bytes on the wire and the time to fold and assemble its replies. */
test.each([1_000, 10_000])('bytes per tier and assembly time at %i streams', async (streams) => {
  const accounts = Array.from({ length: 20 }, (_, index) => `ACCOUNT_${index}`);
  const server = await startScriptedServer({
    cluster: generateCluster({ servers: servers.length, streams, accounts, r3Share: 0.3 }),
  });
  ends.push(() => server.close());
  const clock = systemClock();
  const login = { kind: 'anonymous' } as const;
  const connected = await connectTransport(
    { urls: server.urls, credentials: login, inboxPrefix: null },
    clock,
    new AbortController().signal,
  );
  if (!connected.ok) throw new Error(`no connection: ${connected.error.code}`);
  const transport = connected.value;
  ends.push(() => transport.close());

  let facts = emptyFacts();
  let picture: ModelState = initialModelState(emptyInventory());
  let taken: Observation[] = [];
  const take = createIngest(new IntakeRecording(), (observations) => taken.push(...observations));
  take({ kind: 'link', at: clock.now(), link: 'live' }, true);

  const cluster = server.cluster;
  const writeTo = (every: number) => {
    for (const [index, stream] of [...cluster.streams.values()].entries()) if (index % every === 0) stream.lastSeq += 7;
  };
  const tiers: readonly (readonly [string, Omit<RoundSpec, 'expected'>, (() => void)?])[] = [
    ['liveness', liveness(false)],
    ['load', statsz()],
    ['summary', summary()],
    ['health', health()],
    ['placement', placement()],
    ['placement, 1 of 4 written', placement(), () => writeTo(4)],
    ['configuration', configuration()],
  ];
  for (const [name, spec, happen] of tiers) {
    const bytes: number[] = [];
    const fold: number[] = [];
    const draw: number[] = [];
    for (let round = 0; round < rounds; round++) {
      happen?.();
      const before = transport.traffic().bytesIn;
      const expected = new Set(servers.map(serverName));
      const result = await runRound(
        { transport, clock, take, allowanceOf: () => 0, signal: new AbortController().signal },
        { ...spec, expected },
      );
      expect(result.answered.size).toBe(servers.length);
      bytes.push((transport.traffic().bytesIn - before) / 1024);
      const started = performance.now();
      for (const observation of taken) facts = observe(facts, observation);
      taken = [];
      const folded = performance.now();
      picture = advanceModel(picture, facts, clock.now());
      fold.push(folded - started);
      draw.push(performance.now() - folded);
    }
    report(`${name}, ${streams} streams: wire`, 'KiB', bytes);
    report(`${name}, ${streams} streams: fold`, 'ms', fold);
    report(`${name}, ${streams} streams: assemble`, 'ms', draw);
  }
});
