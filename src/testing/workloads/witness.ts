import type { Cluster } from '../../../scripts/cluster/cluster.mjs';
import type { ConnectRequest } from '../../contract/features/sign-in';
import type { MessageBalance } from '../../domain/cluster/balance/balance';
import type { FindingCode } from '../../domain/cluster/diagnosis/codes';
import type { Severity } from '../../domain/cluster/diagnosis/finding';
import type { Incident } from '../../domain/cluster/diagnosis/incident';
import { watchFindings } from '../findings/prove';

/** A finding that was open for a stream or one of its consumers. */
export interface Told {
  readonly code: FindingCode;
  readonly severity: Severity;
  readonly consumer: string | null;
  readonly at: number;
}

/** All that Conclave said about one stream. */
export interface Testimony {
  readonly told: readonly Told[];
  readonly balances: readonly MessageBalance[];
}

export const isAlarm = ({ severity }: Told) => severity === 'P1' || severity === 'P2';

/** Connects Conclave, and keeps everything that a page is told. Stream names must be unique across accounts. */
export async function startWitness(cluster: Cluster, request: Partial<ConnectRequest>) {
  const { page, incidents } = await watchFindings(cluster, request);
  const streams = page.watch('streams');

  function told(stream: string): readonly Told[] {
    const rows = incidents.patches.flatMap((patch) => patch.rows.map(({ row }) => row as Incident));
    const open = rows.flatMap(({ findings }) => findings).filter(({ phase }) => phase === 'open');
    return open.flatMap(({ code, severity, subjects, lastSeen }) =>
      subjects.flatMap(({ name }) => {
        const [, own, consumer = null] = name.split(' / ');
        return own === stream && severity !== 'advice' ? [{ code, severity, consumer, at: lastSeen }] : [];
      }),
    );
  }

  /** Resolves once the stream and these consumers have a balance, so that all later messages count. */
  async function follow(name: string, consumers: readonly string[] = []) {
    const find = () => streams.rows().find((one) => one.name === name);
    await streams.until(() => find() !== undefined, `the stream ${name}`, 90_000);
    const stream = find()!.key;
const filters = [{ stream }, ...consumers.map((consumer) => ({ stream, consumer }))];
const watches = filters.map((filter) => page.watch('balances', filter));
    for (const watch of watches) await watch.until((rows) => rows.length > 0, `the balances of ${name}`, 90_000);
    const testimony = (): Testimony => ({
      told: told(name),
      balances: watches.flatMap(({ patches }) => patches).flatMap(({ rows }) => rows.map(({ row }) => row as MessageBalance)),
    });
    return { rows: () => watches.flatMap((watch) => watch.rows()), testimony };
  }

  return { page, incidents, told, follow };
}

export type Witness = Awaited<ReturnType<typeof startWitness>>;
