import type { Browser, Page } from '@playwright/test';
import {
  faults,
  score,
  valueAt,
  type DisplayedState,
  type Fact,
  type Moment,
  type Score,
  type ScoringWindow,
  type Timeline,
} from '#testing/truthfulness.ts';
import { goTo } from '#e2e/support/console.ts';
import { recordMarks, type MarkEntry } from '#e2e/support/marks.ts';
import type { Facts } from './facts.ts';

/** In seconds, apart from the errors. */
interface Result extends Score {
  /** Time during which the overview showed fewer unavailable streams than there were. */
  readonly hidden: number;
  readonly pageErrors: number;
}

export const noFaults = { falseGreen: 0, falseAlarm: 0, hidden: 0, pageErrors: 0 };

interface Watched {
  /** Tells that a server was stopped. */
  noteStop(): void;
  finish(facts: Facts, floor: number): Promise<Result>;
}

const streams = '[data-testid="stream-row"]';
const overview = '[data-testid="overview-sentence"]';
const consumers = '[data-testid="consumer-row"]';

/** Time until a server is down (ms). While it is late, its streams have lost their green but keep their leader. */
const untilDown = 6_000;
/** Time until a server poll reflects a change (ms). */
export const byServers = 4_000;
/** Time until a stream poll reflects changes in message flow (ms). */
export const byStreams = 9_000;

/** Opens the cluster's pages and records all that they show. `consumersOf` (`ACCOUNT/STREAM`) adds that stream's consumers. */
export async function watchPages(
  browser: Browser,
  signIn: (page: Page) => Promise<void>,
  consumersOf: string | null,
): Promise<Watched> {
  const begun = Date.now();
  const context = await browser.newContext({ viewport: { width: 1440, height: 2600 } });
  const errors: string[] = [];
  const open = async (place: string, selector: string, key: readonly string[], attributes: readonly string[]) => {
    const page = await context.newPage();
    page.on('pageerror', (error) => errors.push(error.message));
    await signIn(page);
    await goTo(page, place);
    await page.locator(selector).first().waitFor();
    return recordMarks(page, selector, key, attributes);
  };
  const list = await open('streams', streams, ['data-account', 'data-stream'], ['data-state', 'data-leader']);
  const front = await open('overview', overview, ['data-testid'], ['data-state', 'data-unreachable']);
  const detail =
    consumersOf === null
      ? null
      : await open(`streams/${consumersOf}/consumers`, consumers, ['data-consumer'], ['data-state', 'data-leader']);
  let hasStopped = false;
  return {
    noteStop: () => void (hasStopped = true),
    async finish(facts, floor) {
      const to = Date.now();
      const words = linesOf([...(await list.entries()), ...((await detail?.entries()) ?? [])]);
      const said = await front.entries();
      await context.close();
      const from = begun + floor;
      // Only stream polls reveal recovered replicas and message flow.
      const isSlow = (fact: Fact) => fact === 'refusing' || (fact === 'well' && hasStopped);
      const span = { from, to, floor: (fact: Fact) => (isSlow(fact) ? Math.max(floor, byStreams) : floor) };
      const downSpan = { ...span, floor: (fact: Fact) => Math.max(span.floor(fact), untilDown) };
      const found = [...faults(facts.streams, withoutLeaders(words), span), ...faults(facts.streams, words, downSpan)];
      for (const { kind, row, said: word, fact, ...when } of found)
        console.log(
          `${kind}: ${row} showed ${word.state} (leader: ${word.leader || 'none'}) but was ${fact}:`,
          `${(when.from - begun) / 1000} to ${(when.to - begun) / 1000} s`,
        );
      return {
        ...score(found, span),
        hidden: hidden(facts, said, downSpan),
        pageErrors: errors.length,
      };
    },
  };
}

function linesOf(entries: readonly MarkEntry[]): ReadonlyMap<string, Timeline<DisplayedState>> {
  const lines = new Map<string, Moment<DisplayedState>[]>();
  for (const { at, key, values } of entries) {
    const value = { state: values['data-state'] ?? '', leader: values['data-leader'] ?? '' };
    lines.set(key, [...(lines.get(key) ?? []), { at, value }]);
  }
  return lines;
}

function withoutLeaders(words: ReadonlyMap<string, Timeline<DisplayedState>>): typeof words {
  const markOnly = ({ at, value }: Moment<DisplayedState>) => ({ at, value: { ...value, leader: '' } });
  return new Map([...words].map(([row, line]) => [row, line.map(markOnly)]));
}

/** While the overview omits an unavailable stream, it is scored like a lost stream that is shown as healthy. */
function hidden({ lost }: Facts, said: readonly MarkEntry[], span: ScoringWindow): number {
  const counts = said
    // When disconnected, the overview reports the state as unknown.
    .map(({ at, values }) => ({
      at,
      value: values['data-state'] === 'unknown' ? Number.POSITIVE_INFINITY : Number(values['data-unreachable']),
    }));
  // Before it is open, the overview hides nothing.
  const changes = [...new Set([...counts, ...lost].map(({ at }) => Math.max(at, counts[0]!.at)))].sort((a, b) => a - b);
  const words = changes.map((at) => {
    const isHidden = (valueAt(counts, at) ?? 0) < (valueAt(lost, at) ?? 0);
    return { at, value: { state: isHidden ? 'ok' : 'crit', leader: '' } };
  });
  const facts = changes.map((at) => ({ at, value: 'lost' as const }));
  return score(faults(new Map([['all', facts]]), new Map([['all', words]]), span), span).falseGreen;
}
