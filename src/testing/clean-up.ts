import { AsyncLocalStorage } from 'node:async_hooks';
import { afterAll, aroundEach } from 'vitest';

type End = () => unknown;

/**
 * Like `onTestFinished`, for helpers of concurrent tests, where that cannot tell which test is calling. Call it at the top
 * of a file. What a test hands to the returned function runs after that test, last first.
 */
export function cleanUpAfterEach(): (end: End) => void {
  const ofTest = new AsyncLocalStorage<End[]>();
  aroundEach(async (runTest) => {
    const ends: End[] = [];
    await ofTest.run(ends, runTest);
    for (const end of ends.reverse()) await end();
  });
  // It slows down every promise, also in the files that this process runs next.
  afterAll(() => ofTest.disable());
  return (end) => void ofTest.getStore()?.push(end);
}
