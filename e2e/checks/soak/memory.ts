import { expect, type Page } from '@playwright/test';
import type { TestService } from '#e2e/support/service.ts';

interface HeapUsage {
  readonly usedSize: number;
  readonly backingStorageSize: number;
}

const mebibyte = 2 ** 20;
const sizeOf = ({ usedSize, backingStorageSize }: HeapUsage) => (usedSize + backingStorageSize) / mebibyte;

/** What a page holds after a forced collection (MiB). */
export async function heapOfPage(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const usage = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return sizeOf(usage);
}

/** The same for the worker in which a page without the service runs its engine. */
export async function heapOfEngine(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  const { targetInfos } = await session.send('Target.getTargets');
  const { targetId } = targetInfos.find(({ url }) => url === page.workers()[0]!.url())!;
  const { sessionId } = await session.send('Target.attachToTarget', { targetId, flatten: false });
  let onResult: (result: HeapUsage) => void = () => undefined;
  session.on('Target.receivedMessageFromTarget', ({ message }) => {
    const { result } = JSON.parse(message) as { result?: HeapUsage };
    if (result !== undefined) onResult(result);
  });
  const askWorker = (method: string) =>
    new Promise<HeapUsage>((resolve) => {
      onResult = resolve;
      void session.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) });
    });
  await askWorker('HeapProfiler.collectGarbage');
  const usage = await askWorker('Runtime.getHeapUsage');
  await session.detach();
  return sizeOf(usage);
}

const tellHeap = `process.on('SIGUSR2', () => {
  gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  console.log('Heap: ' + (heapUsed + arrayBuffers) + ' bytes');
});`;

/** The environment of a service that `heapOfService` can ask. */
export const tellingHeap = {
  NODE_OPTIONS: `--expose-gc --import=data:text/javascript,${encodeURIComponent(tellHeap)}`,
};

export async function heapOfService(service: TestService): Promise<number> {
  const from = service.output().length;
  const told = () => /Heap: (\d+) bytes/.exec(service.output().slice(from))?.[1];
  process.kill(service.pid(), 'SIGUSR2');
  await expect.poll(told).toBeDefined();
  return Number(told()) / mebibyte;
}
