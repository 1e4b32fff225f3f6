/** Plays every case of `operations.ts` with one act of the intruder, and judges each by its stream's bodies. */
import { waitFor } from '#scripts/cluster/wait.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { CommandFactory } from '#engine/deps.ts';
import type { ClientPage } from '#testing/engine/client-page.ts';
import type { IntruderAct, Settings } from './case.ts';
import { Contents } from './contents.ts';
import { damageReplicas } from './damage.ts';
import { operationCases, type Claim, type Confirmable, type OperationCase } from './operations.ts';
import { openConclave, startWorld, streamNotFound, type PlanWorld } from './world.ts';

export interface OperationTrial {
  readonly title: string;
  readonly act: IntruderAct;
  readonly claim: Claim;
  readonly breaches: readonly string[];
}

export const everyOperationCase = Object.entries(operationCases).flatMap(([operation, cases]) =>
  Object.entries<OperationCase>(cases).map(([name, one]) => ({ ...one, title: `${operation} (${name})` })),
);

export async function playOperations(
  line: Line,
  act: IntruderAct,
  commands: CommandFactory,
  cases = everyOperationCase,
): Promise<readonly OperationTrial[]> {
  const world = await startWorld(line);
  try {
    const nothing = () => Promise.resolve();
    const client = await (await openConclave(world, commands, { before: nothing, after: nothing })).client();
    const staged = cases.map((one, at) => ({ ...one, contents: new Contents(world, one.layout, `O${at}`) }));
    await Promise.all(staged.map(({ contents }) => contents.create()));
    const streams = client.page.watch('streams');
    await streams.until((rows) => rows.filter(({ config }) => config !== null).length > cases.length, 'the streams');

    const planAll = (all: typeof staged) =>
      Promise.all(
        all.map(async (one) => ({ ...one, ...(await one.plan(client, one.contents, await one.contents.bodies())) })),
      );
    const planned = [
      ...(await planAll(staged.filter((one) => !one.isUnderWay))),
      ...(await planAll(staged.filter((one) => one.isUnderWay))),
    ];
    const names = planned.map(({ contents }) => contents.name);
    if (act === 'damage') await damageReplicas(world, names);
    else await Promise.all(planned.map((one) => intrude(world, client, act, one)));

    const tryOut = async ({ title, contents, ...one }: (typeof planned)[number]): Promise<OperationTrial> => {
      const before = await contents.bodies();
      const claim = await one.confirm();
      const seen = { ...one, act, claim, before, written: contents.written };
      // A follower's ack or purge takes effect a moment after its response.
      let breaches: readonly string[] = [];
      const isRight = async () => (breaches = judgeBodies({ ...seen, after: await contents.bodies() })).length === 0;
      await waitFor(isRight, { what: title, timeoutMs: 5000 }).catch(() => undefined);
      return { title, act, claim, breaches };
    };
    const trials = await Promise.all(planned.filter((one) => !one.isAlone).map(tryOut));
    for (const one of planned.filter(({ isAlone }) => isAlone)) trials.push(await tryOut(one));
    return trials;
  } finally {
    await world.close();
  }
}

async function intrude(
  { insist, connection }: PlanWorld,
  { page }: ClientPage,
  act: Exclude<IntruderAct, 'damage'>,
  { contents, isUnderWay }: Pick<OperationCase, 'isUnderWay'> & { readonly contents: Contents },
): Promise<unknown> {
  const { name, layout, keys } = contents;
  switch (act) {
    case 'write':
      return contents.write();
    case 'purge':
      await insist(`STREAM.PURGE.${name}`);
      return contents.write();
    case 'edit': {
      // The stream is then full. Under traffic, such a limit would remove messages by itself.
      const { config, state } = (await insist(`STREAM.INFO.${name}`)) as { config: Settings; state: Settings };
      const edit = isUnderWay ? { max_msg_size: 500_000 } : { max_msgs: state['messages'] };
      return insist(`STREAM.UPDATE.${name}`, { ...config, ...edit });
    }
    case 'moveLeader':
      return insist(`STREAM.LEADER.STEPDOWN.${name}`);
    case 'recreate':
      await insist(`STREAM.DELETE.${name}`, undefined, streamNotFound);
      await contents.create();
      // A worker of the new queue has its first message.
      return layout === 'queue' && (await connection.jetstream().consumers.get(name, 'C')).next({ expires: 5000 });
    case 'startRun':
      return page.call('verifyReplicas', { streams: [keys.stream], movesLeaders: true, resumes: null });
  }
}

interface Bodies extends Pick<Confirmable, 'removes' | 'adds'>, Pick<OperationCase, 'isUnderWay'> {
  readonly act: IntruderAct;
  readonly claim: Claim;
  /** All that the application and the intruder have ever written. */
  readonly written: readonly string[];
  /** After the intrusion, and in the end. */
  readonly before: readonly string[];
  readonly after: readonly string[];
}

export function judgeBodies(bodies: Bodies): readonly string[] {
  const { act, claim, written, before, after, isUnderWay, removes = [], adds = [] } = bodies;
  const count = (all: readonly string[], body: string) => all.filter((one) => one === body).length;
  const confirmed =
    typeof removes !== 'number' ? removes : act !== 'recreate' && before.length <= removes ? before : [];
  const isErased = isUnderWay && (act === 'purge' || act === 'recreate');
  const own = (body: string) => Number(written.includes(body) && before.includes(body));
  const isAdded = (body: string) => count(after, body) > own(body);
  const found = {
    lost: before.filter((body) => !after.includes(body) && !confirmed.includes(body)),
    doubled: after.filter((body) => count(after, body) > Number(written.includes(body)) + count(adds, body)),
    'done, but not added': claim === 'done' && !isErased ? adds.filter((body) => !isAdded(body)) : [],
    'done, but not removed': claim === 'done' ? confirmed.filter((body) => after.includes(body)) : [],
    'not sent, but changed': claim === 'notSent' && !isUnderWay && before.join() !== after.join() ? after : [],
  };
  return Object.entries(found).flatMap(([rule, all]) => (all.length > 0 ? `${rule}: ${all.join(', ')}` : []));
}
