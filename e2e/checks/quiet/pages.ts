import { expect, type Browser } from '@playwright/test';
import { keepSampling, type ClusterSample } from '#testing/monitoring.ts';
import type { World } from '#e2e/support/world.ts';
import { Facts } from '#e2e/checks/truth/facts.ts';
import { byServers, noFaults, watchPages } from '#e2e/checks/truth/watch.ts';
import { recordShownBehind, type Word } from './shown-behind.ts';

/** The page may show data that is up to one poll old (ms). */
const round = 1_000;

/** Compares the replicas that the pages show as behind with what the servers report. Resolves with the step that ends this. */
export async function judgeLag(browser: Browser, world: World) {
  const shown = await recordShownBehind(browser, world);
  const sampling = keepSampling(world.cluster, round / 50);
  return async () => {
    const said = await shown.words();
    await sampling.stop();
    await shown.close();
    console.log(`${sampling.samples.length} server samples, ${said.length} times a replica was shown as behind`);
    expect.soft(said.filter((word) => wasInSync(sampling.samples, word))).toEqual([]);
  };
}

/** Does the same for the marks of all streams and for the overview. */
export async function judgeMarks(browser: Browser, world: World) {
  const facts = new Facts(world.cluster);
  // It is full by design from time to time, which the servers' figures do not tell.
  facts.tell('APP/SEMAPHORE', 'open');
  const watched = await watchPages(browser, world, null);
  return async () => {
    await facts.stop();
    const row = await watched.finish(facts, byServers);
    console.table([row]);
    expect.soft(row).toMatchObject(noFaults);
  };
}

/** Whether the replica (or every replica) was in sync with its leader in the second before the data's timestamp. */
function wasInSync(samples: readonly ClusterSample[], { asOf, stream, server }: Word): boolean {
  return samples.some(({ from, to, streams }) => {
    const sample = streams.get(stream);
    if (sample === undefined || to < asOf - round || from > asOf) return false;
    const copies = server === '' ? [...sample.copies.values()] : [sample.copies.get(server) ?? 0];
    return copies.every((last) => last >= sample.lastSeq);
  });
}
