import type { DurationMs } from '#domain/base/time.ts';
import { hindrancesBetween, isPassing, unswitched } from '#domain/streaming/move/hindrances.ts';
import type { ChannelPlan, MovedDurable, MovePlan, SwitchError } from '#domain/streaming/move/move.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep, waitUntil } from '#lib/waiting.ts';
import type { ChannelMove } from './channel-move.ts';
import { inParallel, sourceSilent, targetSilent, type Attempt, type MoveContext } from './context.ts';
import { moveDurables, openStream } from './switch-channel.ts';

/** No channel may receive a message for this long before the durables are touched (ms). */
const quietTime: DurationMs = 2000;
/** A step that keeps meeting a passing trouble is given up after this long (ms). It covers a failover or an election. */
const giveUpAfter: DurationMs = 30_000;

type Outcome<Value = null> = Promise<Result<Value, readonly SwitchError[]>>;

/**
 * No stream is opened before all are complete and NATS Streaming has stood still throughout. Until then, a switch that
 * is called off leaves the copy as it was. `movesFor`: the moves of a plan's channels, by name.
 */
export async function switchOver(
  context: MoveContext,
  movesFor: (plan: MovePlan) => ReadonlyMap<string, ChannelMove>,
): Outcome<MovePlan> {
  const first = await currentPlan(context);
  if (!first.ok) return first;
  const standsStill = async (moved: Parameters<typeof hindrancesBetween>[2]): Outcome<MovePlan> => {
    const now = await currentPlan(context);
    const hindrances = now.ok ? hindrancesBetween(first.value, now.value, moved) : [];
    return hindrances.length > 0 ? err(hindrances) : now;
  };
  const moves = movesFor(first.value);
  const forAll = async (
    plan: MovePlan,
    step: (move: ChannelMove, plan: ChannelPlan) => Attempt<SwitchError | null>,
  ): Outcome => {
    const hindrances: SwitchError[] = [];
    await inParallel(unswitched(plan), async (channel) => {
      const move = moves.get(channel.channel);
      const done = move ? await persist(context, () => step(move, channel)) : err(sourceSilent);
      if (!done.ok) hindrances.push({ kind: 'trouble', channel: channel.channel, trouble: done.error });
      else if (done.value !== null) hindrances.push(done.value);
    });
    return hindrances.length > 0 ? err(hindrances) : ok(null);
  };

  await sleep(context.deps.clock, quietTime, context.signal);
  const quiet = await standsStill(null);
  if (!quiet.ok) return quiet;
  const complete = await forAll(quiet.value, catchUp);
  if (!complete.ok) return complete;

  const moved = new Map<string, readonly MovedDurable[]>();
  const made = new Map<string, Set<string>>();
  const unchanged = await standsStill(null);
  if (!unchanged.ok) return unchanged;
  const placed = await forAll(unchanged.value, async (move, plan) => {
    move.step = 'movingDurables';
    const names = made.get(plan.channel) ?? new Set<string>();
    made.set(plan.channel, names);
    const durables = await moveDurables(move, plan, names);
    move.step = 'caughtUp';
    if (!durables.ok) return durables;
    if ('kind' in durables.value) return ok(durables.value);
    moved.set(plan.channel, durables.value);
    return ok(null);
  });
  if (!placed.ok) return placed;

  const last = await standsStill(moved);
  if (!last.ok) return last;
  const confirmed = await forAll(last.value, confirm);
  if (!confirmed.ok) return confirmed;
  const opened = await forAll(last.value, async (move, plan) => {
    const done = await openStream(move, plan);
    if (done.ok) move.step = 'switched';
    return done;
  });
  return opened.ok ? currentPlan(context) : opened;
}

async function catchUp(move: ChannelMove, plan: ChannelPlan): Attempt<SwitchError | null> {
  move.see(plan);
  move.doubt();
  while (move.isDue(true) && !move.ends.context.signal.aborted) {
    await move.turn(true);
    if (move.trouble !== null) break;
    if (move.progress.lastSeq > plan.lastSeq) return ok({ kind: 'stillPublishing', channel: plan.channel });
  }
  return move.trouble === null ? ok(null) : err(move.trouble);
}

/** Moving the durables may have taken minutes. */
async function confirm(move: ChannelMove): Attempt<SwitchError | null> {
  const isProven = await move.isProven();
  if (!isProven.ok) return isProven;
  if (isProven.value) return ok(null);
  move.doubt();
  return ok({ kind: 'changed', channel: move.channel });
}

async function currentPlan(context: MoveContext): Outcome<MovePlan> {
  const plan = await persist(context, async (): Attempt<MovePlan> => {
    const made = await context.replan();
    if (made.ok) return made;
    const { kind } = made.error;
    if (kind === 'twoActive') return err({ kind });
    return err(
      kind === 'notServed' ? sourceSilent : kind === 'noChannelList' ? { kind: 'monitorSilent' } : targetSilent,
    );
  });
  return plan.ok ? plan : err([{ kind: 'trouble', channel: '>', trouble: plan.error }]);
}

async function persist<Value>({ deps, signal }: MoveContext, attempt: () => Attempt<Value>): Attempt<Value> {
  if (signal.aborted) return err(sourceSilent);
  const wait = { clock: deps.clock, signal, timeout: giveUpAfter, pause: 500 };
  // The time counts from the first failure, because an attempt can take minutes.
  return waitUntil(
    wait,
    attempt,
    (result) => result.ok || !isPassing(result.error),
    () => 'failed',
  );
}
