import type { Page } from '@playwright/test';

export interface Memory {
  /** In bytes, with array buffers. */
  readonly page: number;
  readonly engine: number;
  readonly nodes: number;
  readonly listeners: number;
}

interface HeapUsage {
  readonly usedSize: number;
  readonly backingStorageSize: number;
}

const sizeOf = ({ usedSize, backingStorageSize }: HeapUsage) => usedSize + backingStorageSize;

/** What a page and its worker hold after a forced collection. */
export async function measureMemory(page: Page): Promise<Memory> {
  const session = await page.context().newCDPSession(page);
  const { targetInfos } = await session.send('Target.getTargets');
  const { targetId } = targetInfos.find(({ type }) => type === 'worker')!;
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
  const engine = sizeOf(await askWorker('Runtime.getHeapUsage'));
  await session.send('HeapProfiler.collectGarbage');
  const own = sizeOf(await session.send('Runtime.getHeapUsage'));
  const { nodes, jsEventListeners } = await session.send('Memory.getDOMCounters');
  await session.detach();
  return { page: own, engine, nodes, listeners: jsEventListeners };
}
