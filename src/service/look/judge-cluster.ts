import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { clearlyLater } from '#domain/cluster/facts/stamp.ts';
import type { ApiEcho } from '#domain/cluster/model/api-echo.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { sleep } from '#lib/waiting.ts';
import { formatBytes } from '#text/format.ts';
import type { TaskContext } from '#service/task.ts';
import { hasAllDetails, isCompleteRead } from './complete-read.ts';
import { doubtsAbout, type Question, type Reading } from './doubts.ts';
import { judgeRead, type Judgement } from './judge-read.ts';

const lookEvery: DurationMs = 50;

/** Judges by one complete read if that leaves no doubt, then by a second of what is in question, and else by watching. */
export async function judgeCluster(holder: SessionHolder, task: TaskContext): Promise<Judgement> {
  const context = holder.session?.modules?.context;
  const answered = new AbortController();
  const watched = watchCluster(holder, { ...task, signal: AbortSignal.any([task.signal, answered.signal]) });
  const seen: Pick<Judgement, 'verdicts'> = {};
  const onRead = ({ verdicts }: Reading) => Object.assign(seen, { verdicts });
  const read = context ? judgeByReads(holder, context, task.signal, onRead) : Promise.resolve(null);
  try {
    return Object.assign(await Promise.race([watched, read.then((judgement) => judgement ?? watched)]), seen);
  } finally {
    answered.abort();
  }
}

/** Waits until the session's rules have had the runs that it takes to raise a finding. Says why, if that takes minutes. */
export async function watchCluster(holder: SessionHolder, { signal, terminal }: TaskContext): Promise<Judgement> {
  let hasWarned = false;
  while (holder.view?.hasJudged !== true && !signal.aborted) {
    const [echo] = holder.view?.rows('apiEchoes')?.values() ?? [];
    if (echo?.slowsPolls && holder.view?.model.summary.readingConsumers && !hasWarned) {
      terminal.warn(slowLook(echo));
      hasWarned = true;
    }
    await sleep(holder.engine.clock, lookEvery);
  }
  return {
    get view() {
      return holder.view;
    },
    suspected: holder.session?.modules?.get(DiagnosisModule).suspected ?? [],
  };
}

/** `null`: reads cannot tell. */
async function judgeByReads(
  holder: SessionHolder,
  context: ModuleContext,
  signal: AbortSignal,
  onRead: (reading: Reading) => void,
): Promise<Judgement | null> {
  const { clock, collector, host, modules, identity } = context;
  const isOver = () => signal.aborted || holder.session?.modules !== modules;
  const completeRead = async () => {
    while (!isOver()) {
      const begun = clock.now();
      if (hasAllDetails(host.facts)) {
        // A large cluster's next model may be a second away.
        host.flush();
        const [{ view }, { sources }] = [holder, modules.get(DiagnosisModule)];
        if (view && sources && isCompleteRead(sources, levelOf(identity()))) return judgeRead(context, view, sources);
      }
      await sleep(clock, Math.max(lookEvery, clock.now() - begun), signal);
    }
    return null;
  };

  const first = await completeRead();
  if (first === null) return null;
  onRead(first);
  const questions: Question[] = [];
  for (const doubt of doubtsAbout(first)) {
    if (doubt === 'watch') return null;
    questions.push(doubt);
  }
  if (questions.length === 0) return first;
  // A read on demand does not wait for room in a stream that stores the replies.
  if (first.sources.apiEchoes?.length) return null;

  await sleep(clock, clearlyLater, signal);
  if (isOver()) return null;
  const accounts = [...new Set(questions.map(({ account }) => account))];
  const responders = await Promise.all(
    accounts.map(async (account) =>
      account === null ? (await collector.freshSummary()).answered : collector.freshAccount({ account }),
    ),
  );
  const second = await completeRead();
  if (second === null || doubtsAbout(second).some((doubt) => doubt === 'watch')) return null;
  const { model } = second.sources;
  const isFresh = responders.every((names) => model.servers.keys().every((name) => names.has(name)));
  return isFresh && questions.every(({ isAnswered }) => isAnswered(model)) ? second : null;
}

function slowLook({ key, bytesPerMinute, isPaused }: ApiEcho): string {
  if (isPaused)
    return (
      `The stream ${streamPlace(key).name} stores every API response, and it or its account is nearly full, so Conclave ` +
      'does not read the consumers. Narrow its subjects, or use a system user or --monitor.'
    );
  return (
    `The stream ${streamPlace(key).name} stores every API response. To add at most ${formatBytes(bytesPerMinute)} a minute ` +
    'to it, Conclave may take minutes to read the consumers. Narrow its subjects, use a system user or --monitor, or ' +
    'raise --timeout, or pollBudget.storedKibPerMinute in the file of --config.'
  );
}
