import type { Rate } from '#contract/limits.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { Allowance } from '#service/guard/allowance.ts';
import type { LogFacts, Terminal } from '#service/terminal.ts';
import { formatLine, type LogFormat, type LogLine } from './log-line.ts';
import { RecentKeys } from './recent-keys.ts';

/** Scripts read these, so as text they have neither a time nor a level. */
const plainEvents: readonly LogFacts['event'][] = ['start', 'frame-token'];
/** Anyone who can reach the port can cause a refusal, and a page that is refused keeps asking. */
const refusalRate: Rate = { burst: 100, perSecond: 1 };
const minute: DurationMs = 60_000;

/** Writes what a running service reports as the entries of a log. */
export function serviceLog(format: LogFormat, output: Terminal, clock: Pick<Clock, 'now' | 'after'>): Terminal {
  const refusals = { recent: new RecentKeys(minute), allowance: new Allowance(refusalRate, clock), omitted: 0 };

  function write(level: LogLine['level'], message: string, facts: LogFacts = {}): void {
    if (facts.event === 'refusal' && !isRefusalDue(JSON.stringify([message, facts]))) return;
    const print = level === 'info' ? output.say : output.warn;
    if (format === 'text' && plainEvents.includes(facts.event)) print(message, facts);
    else print(formatLine(format, { time: new Date(clock.now()).toISOString(), level, message, facts }));
  }

  function isRefusalDue(key: string): boolean {
    if (!refusals.recent.isNew(key, clock.now())) return false;
    if (refusals.allowance.take()) return true;
    refusals.omitted += 1;
    if (refusals.omitted === 1) clock.after(minute, reportOmitted);
    return false;
  }

  function reportOmitted(): void {
    write('warn', 'There were too many refusals to log each.', { omitted: refusals.omitted });
    refusals.omitted = 0;
  }

  return {
    say: (text, facts) => write('info', text, facts),
    warn: (text, facts) => write('warn', text, facts),
    explain: ({ problem, next }, facts) => write('error', `${problem}\n${next}`, facts),
  };
}
