import '#testing/engine/websocket.ts';
import { expect, vi } from 'vitest';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import { consumerKey, consumerName } from '#domain/base/ids.ts';
import type { ConsumerBalance, StreamBalance } from '#domain/cluster/balance/balance.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Severity } from '#domain/cluster/diagnosis/finding.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { SessionHolder } from '#engine/session/session-holder.ts';
import { memoryEngineDeps } from '#testing/engine/test-page.ts';
import { Shift } from './shift.ts';

/** A finding that was open for a stream or one of its consumers. */
export interface ToldFinding {
  readonly code: FindingCode;
  readonly severity: Severity;
  readonly consumer: string | null;
  readonly at: number;
}

/** The balances of a stream and its consumers at one moment. */
export interface Statement {
  readonly stream: StreamBalance;
  readonly consumers: readonly ConsumerBalance[];
}

/** All that Conclave said about one stream. */
export interface Testimony {
  readonly told: readonly ToldFinding[];
  readonly statements: readonly Statement[];
}

export const isAlarm = ({ severity }: ToldFinding) => severity === 'P1' || severity === 'P2';

/** Connects Conclave without any page, and keeps what it says. Stream names must be unique across accounts. */
export async function startWitness(cluster: Cluster, request: Partial<ConnectRequest>) {
  const faults: string[] = [];
  const holder = new SessionHolder(memoryEngineDeps(), {
    onSignIn: () => undefined,
    onClockSetBack: () => undefined,
    onFault: (what) => faults.push(what),
  });
  const signedIn = await holder.connect(
    {
      urls: cluster.servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', ...cluster.logins.admin },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
      ...request,
    },
    new AbortController().signal,
  );
  expect(signedIn).toMatchObject({ ok: true });

  const shift = new Shift();
  const heard = new Map<string, ToldFinding & { readonly stream: string }>();
  const told = (name: string): readonly ToldFinding[] => [...heard.values()].filter(({ stream }) => stream === name);
  shift.repeat(1000, () => {
    const findings = [...(holder.view?.rows('incidents')?.values() ?? [])].flatMap((one) => one.findings);
    for (const { code, severity, subjects } of findings)
      for (const { name } of subjects) {
        const [, stream = '', consumer = null] = name.split(' / ');
        const id = [name, code, severity].join();
        if (severity !== 'advice' && !heard.has(id))
          heard.set(id, { stream, consumer, code, severity, at: Date.now() });
      }
  });

  /** Resolves once the stream and these consumers have a balance, so that all later messages count. */
  async function follow(name: string, consumerNames: readonly string[] = []) {
    const patiently = { timeout: 90_000, interval: 1000 };
    const find = () => [...(holder.view?.model.streams.values() ?? [])].find((one) => one.name === name);
    const { key } = await vi.waitUntil(find, patiently);
    const statements = new Map<string, Statement>();
    function read(): Statement | null {
      const { book } = holder.session!.modules!.get(BalancesModule);
      const stream = book.stream(key);
      const consumers = consumerNames.flatMap((one) => book.consumer(consumerKey(key, consumerName(one))) ?? []);
      if (stream === null || consumers.length < consumerNames.length) return null;
      statements.set(consumers.map(({ asOf }) => asOf).join(), { stream, consumers });
      return { stream, consumers };
    }
    await vi.waitUntil(read, patiently);
    shift.repeat(3000, read);
    return { read, testimony: (): Testimony => ({ told: told(name), statements: [...statements.values()] }) };
  }

  async function close() {
    await shift.end().finally(() => holder.stop());
    expect(faults).toEqual([]);
  }

  return { holder, told, follow, close };
}

export type Witness = Awaited<ReturnType<typeof startWitness>>;
