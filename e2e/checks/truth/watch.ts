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
import { goTo, openDemo } from '#e2e/support/console.ts';
import { recordMarks, type MarkEntry } from '#e2e/support/marks.ts';
import type { World } from '#e2e/support/world.ts';
import type { Facts } from './facts.ts';

/** The result of a scenario, in seconds. */
export interface Row extends Score {
  readonly seconds: number;
  /** Time during which the overview showed fewer unavailable streams than there were. */
  readonly hidden: number;
  /** From a server stopping until its row was no longer green; `null` if no server stopped. */
  readonly greenLost: number | null;
  /** From actual recovery until every row showed it; `null` if the cluster never recovered. */
  readonly back: number | null;
  readonly pageErrors: number;
}

/** What every row must have. */
export const noFaults = { falseGreen: 0, falseAlarm: 0, hidden: 0, pageErrors: 0 };

export interface Watched {
  readonly pages: readonly Page[];
  /** When each server was stopped. */
  readonly ended: Moment<string>[];
  finish(facts: Facts, floor: number): Promise<Row>;
}

const streams = '[data-testid="stream-row"]';
const overview = '[data-testid="server-row"], [data-testid="overview-sentence"]';
const consumers = '[data-testid="consumer-row"]';

/** Time until a server is down (ms). While it is late, its streams have lost their green but keep their leader. */
const untilDown = 6_000;
/** Time until a server poll reflects a change (ms). */
export const byServers = 4_000;
/** Time until a stream poll reflects changes in message flow (ms). */
export const byStreams = 9_000;
/** Time until a poll reflects another client's change to a configuration (ms). */
export const byConfiguration = byStreams + 10_000;

/** Opens the cluster's pages and records all that they show. `consumersOf` (`ACCOUNT/STREAM`) adds that stream's consumers. */
export async function watchPages(browser: Browser, world: World, consumersOf: string | null): Promise<Watched> {
  const begun = Date.now();
  const context = await browser.newContext({ viewport: { width: 1440, height: 2600 } });
  const errors: string[] = [];
  const open = async (place: string, selector: string, key: readonly string[], attributes: readonly string[]) => {
    const page = await context.newPage();
    page.on('pageerror', (error) => errors.push(error.message));
    await openDemo(page, world);
    await goTo(page, place);
    await page.locator(selector).first().waitFor();
    const marks = await recordMarks(page, selector, key, attributes);
    return { page, entries: () => marks.entries() };
  };
  const list = await open('streams', streams, ['data-account', 'data-stream'], ['data-state', 'data-leader']);
  const front = await open('overview', overview, ['data-testid', 'data-server'], ['data-state', 'data-unreachable']);
  const detail =
    consumersOf === null
      ? null
      : await open(`streams/${consumersOf}/consumers`, consumers, ['data-consumer'], ['data-state', 'data-leader']);
  const ended: Moment<string>[] = [];
  return {
    pages: [list.page, front.page, ...(detail === null ? [] : [detail.page])],
    ended,
    async finish(facts, floor) {
      const to = Date.now();
      const words = linesOf([...(await list.entries()), ...((await detail?.entries()) ?? [])]);
      const said = await front.entries();
      await context.close();
      const from = begun + floor;
      // Only stream polls reveal recovered replicas and message flow.
      const isSlow = (fact: Fact) => fact === 'refusing' || (fact === 'well' && ended.length > 0);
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
        seconds: (to - begun) / 1000,
        hidden: hidden(facts, said, downSpan),
        greenLost: greenLost(ended, said),
        back: back(facts, words),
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
    .filter(({ key }) => key.startsWith('overview-sentence'))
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

function greenLost(ended: readonly Moment<string>[], said: readonly MarkEntry[]): number | null {
  const times = ended.map(({ at, value: server }) => {
    const gone = said.find(
      (entry) => entry.key === `server-row/${server}` && entry.at > at && entry.values['data-state'] !== 'ok',
    );
    return gone === undefined ? Number.POSITIVE_INFINITY : (gone.at - at) / 1000;
  });
  return times.length === 0 ? null : Math.max(...times);
}

function back(facts: Facts, words: ReadonlyMap<string, Timeline<DisplayedState>>): number | null {
  const since = facts.wellSince();
  const latest = [...words.values()].map((line) => line.at(-1));
  if (since === null || latest.some((moment) => moment?.value.state !== 'ok')) return null;
  // A row whose leader merely changed was never unhealthy.
  const returns = [...words.values()].flatMap((line) => {
    const away = line.findLastIndex(({ value }) => value.state !== 'ok');
    return away < 0 ? [] : line[away + 1]!.at;
  });
  return Math.max(0, ...returns.map((at) => (at - since) / 1000));
}
