import type { RunStart } from '#contract/features/runs.ts';
import type { Asker } from '#domain/actions/commands/command.ts';
import { keepMapIdentity } from '#domain/base/equality.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isOfStream } from '#domain/cluster/verification/comparison.ts';
import { phaseOfRun } from '#domain/runs/run.ts';
import type { Runner } from '#domain/runs/runner.ts';
import {
  defaultReadRate,
  isUnderWay,
  type StreamVerification,
  type VerificationAttempt,
  type VerificationTask,
} from '#domain/runs/verification.ts';
import { err, ok } from '#lib/result.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import { atMostOne, noRows, type TopicRows } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { ComparisonsModule } from '#engine/modules/comparisons/module.ts';
import { stepDownsOf } from './step-down.ts';

interface VerifyOptions extends Asker {
  readonly movesLeaders: boolean;
  /** MiB a second. */
  readonly rate: number;
  readonly signal: AbortSignal;
}

const cancelled: VerificationAttempt = { kind: 'hindered', why: { kind: 'cancelled' } };

/** Verifies that replicas hold the same messages. */
export class VerificationModule implements EngineModule {
  /** The streams that are being verified by moving their leader. */
  readonly movingLeaders = new Set<StreamKey>();
  readonly #attempts = new Map<StreamKey, VerificationAttempt>();

  constructor(private readonly context: ModuleContext) {}

  readonly topics = this.newTopics();

  readonly operations: Partial<OpHandlers> = {
    verifyReplicas: ({ streams, movesLeaders, resumes }, { page }) => {
      const task = { kind: 'verification', streams: [...new Set(streams)], movesLeaders } as const;
      const start = () => Promise.resolve(ok(this.#start(task, page.service ?? {}, resumes)));
      return this.context.modules.get(ActionsModule).use(start);
    },
  };

  update({ streams }: ClusterModel): void {
    for (const [key, attempt] of this.#attempts)
      if (!streams.has(key) && !isUnderWay(attempt)) this.#attempts.delete(key);
  }

  async verify(stream: StreamKey, options: VerifyOptions): Promise<StreamVerification> {
    const { modules, model, clock } = this.context;
    const { rate, signal, tenant, movesLeaders } = options;
    const onRead = (reads: number) => void this.#attempts.set(stream, { kind: 'reading', reads });
    onRead(0);
    const stepDown = movesLeaders ? stepDownsOf(this.context, options, stream) : null;
    const commands = await modules.get(ActionsModule).commands();
    if (movesLeaders && commands) {
      this.movingLeaders.add(stream);
      this.context.onChange();
    }
    const result = await commands
      ?.verifyStream({ stream, rate, signal, stepDown, onRead }, tenant)
      .finally(() => this.movingLeaders.delete(stream));
    if (result?.ok) {
      const created = model().streams.get(stream)?.created ?? null;
      await this.#comparisons.keep(stream, { ...result.value, created, at: clock.now() });
      this.#attempts.delete(stream);
    } else {
      const why = result?.error ?? { kind: 'denied' };
      // Nothing else would end the finding of a stream that stays at one replica.
      if (why.kind === 'oneReplica' && this.#comparisons.all.has(stream)) await this.#comparisons.keep(stream, null);
      this.#attempts.set(stream, signal.aborted ? cancelled : { kind: 'hindered', why });
    }
    return this.#rowOf(model(), stream);
  }

  get #comparisons(): ComparisonsModule {
    return this.context.modules.get(ComparisonsModule);
  }

  #start(task: VerificationTask, asker: Asker, resumes: string | null): RunStart {
    const { modules, clock } = this.context;
    const runs = modules.get(RunsModule);
    const { streams, movesLeaders } = task;
    const [first = null, other] = new Set(streams.map((stream) => streamPlace(stream).account));
    const { person = null, tenant } = asker;
    const account = tenant?.account ?? (other === undefined ? first : null);
    const head = { task, account, person, byTenant: tenant !== undefined, startedAt: clock.now() };
    if (streams.some((stream) => isUnderWay(this.#attempts.get(stream)))) return err('taken');
    if (!runs.hasRoomFor(head)) return err('tooMany');
    const earlier = (tenant ? runs.siblingsOf(head) : [...runs.rows.values()]).find(({ id }) => id === resumes);
    if (earlier?.task.kind === task.kind && phaseOfRun(earlier) === 'idle') runs.replace(earlier.id);

    let done = 0;
    const runner: Runner = runs.runnerFor({
      step: async (signal) => {
        const stream = streams[done];
        if (stream) await this.verify(stream, { ...asker, run: runner, movesLeaders, signal, rate: defaultReadRate });
        if (stream && !signal.aborted) done += 1;
        return done < streams.length ? 'more' : 'done';
      },
      progress: () => ({ done, of: streams.length }),
      holds: () => (movesLeaders ? streams.slice(done, done + 1) : []),
      onStart: () => {
        for (const stream of streams) this.#attempts.set(stream, { kind: 'waiting' });
        return () => streams.slice(done).forEach((stream) => this.#attempts.set(stream, cancelled));
      },
    });
    return ok(runs.start(head, runner));
  }

  #rowOf({ streams }: ClusterModel, stream: StreamKey): StreamVerification {
    const [known, asset] = [this.#comparisons.all.get(stream), streams.get(stream)];
    const comparison = known && (!asset || isOfStream(known, asset)) ? known : null;
    return { stream, comparison, attempt: this.#attempts.get(stream) ?? null };
  }

  /** Only the streams of the reader's model have rows. */
  newTopics(): TopicReaders {
    let rows: TopicRows<StreamVerification> = noRows;
    return {
      verifications: (model, { stream }) => {
        const keys = [...this.#comparisons.all.keys(), ...this.#attempts.keys()].filter((key) =>
          model.streams.has(key),
        );
        rows = keepMapIdentity(rows, new Map(keys.map((key) => [key, this.#rowOf(model, key)])));
        return stream === undefined ? rows : atMostOne(rows.get(stream));
      },
    };
  }
}
