import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { AccountId } from '../domain/base/ids';

/** Something that ends unfinished with this page, with its login, or with the connection that it goes over. */
export interface WorkInProgress {
  readonly kind: 'restore' | 'upload' | 'download' | 'backup' | 'publishMany' | 'evacuation' | 'leaders';
  /** What it is about: a stream, a server; empty where nothing single is. */
  readonly name: string;
  /** The account whose own connection it goes over; `null`: that of the login. */
  readonly account: AccountId | null;
}

/** Asked before something would end. */
export interface InterruptPrompt {
  readonly works: readonly WorkInProgress[];
  readonly answer: (proceed: boolean) => void;
}

/** All that this page has under way, whatever screen began it, and what a person is asked about it. */
export const workInProgress = createStore<{
  readonly works: readonly WorkInProgress[];
  readonly question: InterruptPrompt | null;
}>(() => ({
  works: [],
  question: null,
}));

export const useWorkInProgress = () => useStore(workInProgress);

/** Counts it in; the returned function counts it out again. */
export function beginWork(work: WorkInProgress): () => void {
  workInProgress.setState(({ works }) => ({ works: [...works, work] }));
  return () => workInProgress.setState(({ works }) => ({ works: works.filter((one) => one !== work) }));
}

/** Whether what would end may end: without a question where nothing would. */
export function confirmInterrupt(ends: (work: WorkInProgress) => boolean = () => true): Promise<boolean> {
  const { works, question } = workInProgress.getState();
  question?.answer(false);
  const ending = works.filter(ends);
  if (ending.length === 0) return Promise.resolve(true);
  return new Promise((resolve) => {
    const answer = (proceed: boolean) => {
      workInProgress.setState({ question: null });
      resolve(proceed);
    };
    workInProgress.setState({ question: { works: ending, answer } });
  });
}
