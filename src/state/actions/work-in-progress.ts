import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { AccountId } from '#domain/base/ids.ts';

/** Work that is interrupted if the page, its session or the connection it uses ends. */
export interface WorkInProgress {
  readonly kind:
    | 'restore'
    | 'upload'
    | 'download'
    | 'backup'
    | 'publishMany'
    | 'evacuation'
    | 'leaders'
    | 'streams'
    | 'verification'
    | 'resend'
    | 'streamingMove';
  /** The stream, server or NATS Streaming system concerned. Empty if there is no single one. */
  readonly name: string;
  /** The account whose own connection it uses, or `null` for the main connection. */
  readonly account: AccountId | null;
}

/** The confirmation shown before work is interrupted. */
export interface InterruptPrompt {
  readonly works: readonly WorkInProgress[];
  readonly answer: (proceed: boolean) => void;
}

/** All work in progress on this page, whichever screen started it, and the pending confirmation about it. */
export const workInProgress = createStore<{
  readonly works: readonly WorkInProgress[];
  readonly question: InterruptPrompt | null;
}>(() => ({
  works: [],
  question: null,
}));

export const useWorkInProgress = () => useStore(workInProgress);

/** Registers work in progress. The returned function unregisters it. */
export function beginWork(work: WorkInProgress): () => void {
  workInProgress.setState(({ works }) => ({ works: [...works, work] }));
  return () => workInProgress.setState(({ works }) => ({ works: works.filter((one) => one !== work) }));
}

/** Asks the user whether the matching work may be interrupted. Resolves with true without asking if there is none. */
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

/** Loads another document, once the user has agreed to interrupt this page's work. */
export async function leaveFor(address: string): Promise<void> {
  if (!(await confirmInterrupt())) return;
  // Otherwise the browser would ask again.
  workInProgress.setState({ works: [] });
  location.assign(address);
}
