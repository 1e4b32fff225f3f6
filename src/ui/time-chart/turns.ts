const waiting = new Set<() => void>();
let isRunning = false;

/** Does one piece of work in each frame, since several plots in one task would block the page. Returns a function that cancels. */
export function inTurn(work: () => void): () => void {
  waiting.add(work);
  if (!isRunning) void takeTurns();
  return () => void waiting.delete(work);
}

async function takeTurns(): Promise<void> {
  isRunning = true;
  while (waiting.size > 0) {
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const [work] = waiting;
    if (work !== undefined && waiting.delete(work)) work();
  }
  isRunning = false;
}
