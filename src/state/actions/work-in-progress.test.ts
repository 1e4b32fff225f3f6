import { afterEach, describe, expect, it, vi } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { beginWork, confirmInterrupt, leaveFor, workInProgress, type WorkInProgress } from './work-in-progress.ts';

const app = accountId('APP');
const restore: WorkInProgress = { kind: 'restore', name: 'ORDERS', account: app };
const evacuation: WorkInProgress = { kind: 'evacuation', name: 'n3', account: null };

describe('the prompt before ending running work', () => {
  afterEach(() => workInProgress.setState({ works: [], question: null }));

  it('does not appear if nothing is running or the work has finished', async () => {
    expect(await confirmInterrupt()).toBe(true);
    beginWork(restore)();
    expect(await confirmInterrupt()).toBe(true);
    expect(workInProgress.getState().question).toBeNull();
  });

  it('comes before another document is loaded, which then finds no work to ask about', async () => {
    const assign = vi.fn(() => workInProgress.getState().works.length);
    vi.stubGlobal('location', { assign });
    beginWork(restore);
    for (const proceed of [false, true]) {
      const leaving = leaveFor('../us/');
      workInProgress.getState().question?.answer(proceed);
      await leaving;
      expect(assign).toHaveBeenCalledTimes(Number(proceed));
    }
    expect(assign).toHaveReturnedWith(0);
    vi.unstubAllGlobals();
  });

  it("lists the work that would end and follows the user's choice", async () => {
    beginWork(evacuation);
    const end = beginWork(restore);
    const over = confirmInterrupt(({ account }) => account === app);
    expect(workInProgress.getState().question?.works).toEqual([restore]);
    workInProgress.getState().question?.answer(false);
    expect(await over).toBe(false);
    const all = confirmInterrupt();
    expect(workInProgress.getState().question?.works).toEqual([evacuation, restore]);
    workInProgress.getState().question?.answer(true);
    expect(await all).toBe(true);
    expect(workInProgress.getState().question).toBeNull();
    end();
    end();
    expect(workInProgress.getState().works).toEqual([evacuation]);
  });

  it('counts as declined when another prompt replaces it', async () => {
    beginWork(restore);
    const first = confirmInterrupt();
    const second = confirmInterrupt();
    expect(await first).toBe(false);
    workInProgress.getState().question?.answer(true);
    expect(await second).toBe(true);
  });
});
