import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { AccountId } from '../domain/base/ids';

/** Something that ends unfinished with this page, with its login, or with the connection that it goes over. */
export interface Work {
  readonly kind: 'restore' | 'upload' | 'download' | 'backup' | 'publishMany' | 'evacuation' | 'leaders';
  /** What it is about: a stream, a server; empty where nothing single is. */
  readonly name: string;
  /** The account whose own connection it goes over; `null`: that of the login. */
  readonly account: AccountId | null;
}

/** Asked before something would end. */
export interface Question {
  readonly works: readonly Work[];
  readonly answer: (goesOn: boolean) => void;
}

/** All that this page has under way, whatever screen began it, and what a person is asked about it. */
export const underWay = createStore<{ readonly works: readonly Work[]; readonly question: Question | null }>(() => ({
  works: [],
  question: null,
}));

export const useUnderWay = () => useStore(underWay);

/** Counts it in; the returned function counts it out again. */
export function beginWork(work: Work): () => void {
  underWay.setState(({ works }) => ({ works: [...works, work] }));
  return () => underWay.setState(({ works }) => ({ works: works.filter((one) => one !== work) }));
}

/** Whether what would end may end: without a question where nothing would. */
export function mayEnd(ends: (work: Work) => boolean = () => true): Promise<boolean> {
  const { works, question } = underWay.getState();
  question?.answer(false);
  const ending = works.filter(ends);
  if (ending.length === 0) return Promise.resolve(true);
  return new Promise((resolve) => {
    const answer = (goesOn: boolean) => {
      underWay.setState({ question: null });
      resolve(goesOn);
    };
    underWay.setState({ question: { works: ending, answer } });
  });
}
