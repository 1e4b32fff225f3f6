import { afterEach, describe, expect, it } from 'vitest';
import { accountId } from '../domain/base/ids';
import { beginWork, mayEnd, underWay, type Work } from './under-way';

const app = accountId('APP');
const restore: Work = { kind: 'restore', name: 'ORDERS', account: app };
const evacuation: Work = { kind: 'evacuation', name: 'n3', account: null };

describe('what ends with the page', () => {
  afterEach(() => underWay.setState({ works: [], question: null }));

  it('asks nothing where nothing runs, or no more', async () => {
    expect(await mayEnd()).toBe(true);
    beginWork(restore)();
    expect(await mayEnd()).toBe(true);
    expect(underWay.getState().question).toBeNull();
  });

  it('names what would end, and does as it is answered', async () => {
    beginWork(evacuation);
    const end = beginWork(restore);
    const over = mayEnd(({ account }) => account === app);
    expect(underWay.getState().question?.works).toEqual([restore]);
    underWay.getState().question?.answer(false);
    expect(await over).toBe(false);
    const all = mayEnd();
    expect(underWay.getState().question?.works).toEqual([evacuation, restore]);
    underWay.getState().question?.answer(true);
    expect(await all).toBe(true);
    expect(underWay.getState().question).toBeNull();
    end();
    end();
    expect(underWay.getState().works).toEqual([evacuation]);
  });

  it('takes a question that another one follows as answered with no', async () => {
    beginWork(restore);
    const first = mayEnd();
    const second = mayEnd();
    expect(await first).toBe(false);
    underWay.getState().question?.answer(true);
    expect(await second).toBe(true);
  });
});
