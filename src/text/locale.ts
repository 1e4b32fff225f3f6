/**
 * Everything about text that depends on the language and is not a message: numbers, dates, units, lists and punctuation.
 * Plural forms follow the same language, in `translate.ts`.
 */

export type DurationUnit = 'ms' | 's' | 'min' | 'h' | 'd';

/** `and` and `or` read as prose; `comma` is a bare enumeration. */
export type ListKind = 'and' | 'or' | 'comma';

interface Conventions {
  /** The language's name for itself. */
  readonly name: string;
  /** The locale for `Intl`. */
  readonly tag: string;
  readonly units: Readonly<Record<DurationUnit, string>>;
  readonly betweenItems: string;
  readonly betweenSentences: string;
  readonly afterLabel: string;
}

/** The languages of the interface. Each has a folder of the same name in `catalogues`. */
export const languages = ['en', 'zh-CN'] as const;

export type Language = (typeof languages)[number];

const conventions: Readonly<Record<Language, Conventions>> = {
  en: {
    name: 'English',
    tag: 'en-GB',
    units: { ms: 'ms', s: 's', min: 'min', h: 'h', d: 'd' },
    betweenItems: ', ',
    betweenSentences: ' ',
    afterLabel: ': ',
  },
  'zh-CN': {
    name: '简体中文',
    tag: 'zh-CN',
    units: { ms: '毫秒', s: '秒', min: '分钟', h: '小时', d: '天' },
    betweenItems: '、',
    betweenSentences: '',
    afterLabel: '：',
  },
};

/** Formatters are expensive to create, so each change of language or time zone creates them once. */
function localeOf(language: Language, timeZone: string | undefined, hour12: boolean) {
  const { tag } = conventions[language];
  const minuteFields = { hour: '2-digit', minute: '2-digit', hourCycle: hour12 ? 'h12' : 'h23', timeZone } as const;
  const decimals = (digits: number) =>
    new Intl.NumberFormat(tag, { minimumFractionDigits: digits, maximumFractionDigits: digits });
  return {
    language,
    timeZone,
    hour12,
    ...conventions[language],
    number: new Intl.NumberFormat(tag),
    decimals: [decimals(0), decimals(1), decimals(2)] as const,
    lists: { and: new Intl.ListFormat(tag), or: new Intl.ListFormat(tag, { type: 'disjunction' }) },
    minute: new Intl.DateTimeFormat(tag, minuteFields),
    clock: new Intl.DateTimeFormat(tag, { ...minuteFields, second: '2-digit' }),
    exactClock: new Intl.DateTimeFormat(tag, { ...minuteFields, second: '2-digit', hourCycle: 'h23' }),
    // Dates are ISO 8601 in every language, so that they sort and match server logs.
    day: new Intl.DateTimeFormat('en-CA', { year: 'numeric', month: '2-digit', day: '2-digit', timeZone }),
    zone: new Intl.DateTimeFormat('en', { timeZoneName: 'short', timeZone }),
  };
}

let locale = localeOf('en', undefined, false);
const zones: { local: string | undefined; isUtc: boolean } = { local: undefined, isUtc: false };

/** Switches the conventions. `app/i18n` calls this together with the switch of the messages. */
export function setLocale(language: Language): void {
  locale = localeOf(language, locale.timeZone, locale.hour12);
}

/** Sets the time zone of all dates and times, by its IANA name. `null`: the browser's. */
export function setTimeZone(timeZone: string | null): void {
  zones.local = timeZone ?? undefined;
  setUtc(zones.isUtc);
}

/** Sets whether UTC takes the place of that time zone. */
export function setUtc(isUtc: boolean): void {
  zones.isUtc = isUtc;
  locale = localeOf(locale.language, isUtc ? 'UTC' : zones.local, locale.hour12);
}

export function isUtcShown(): boolean {
  return zones.isUtc;
}

/** What a clock in the time zone shows at a time, read as if that were UTC. */
export function toWallTime(ms: number): number {
  return Date.parse(`${formatDay(ms)}T${locale.exactClock.format(ms)}Z`) + (ms % 1000);
}

export function fromWallTime(wall: number): number {
  const guess = wall - (toWallTime(wall) - wall);
  return wall - (toWallTime(guess) - guess);
}

/** `UTC`, `GMT+1`. */
export function formatZone(ms: number): string {
  return locale.zone.formatToParts(ms).find((part) => part.type === 'timeZoneName')?.value ?? '';
}

/** Sets whether times of day have am and pm. Exact times never do, so that they match server logs. */
export function setHour12(hour12: boolean): void {
  locale = localeOf(locale.language, locale.timeZone, hour12);
}

export function currentLanguage(): Language {
  return locale.language;
}

export function languageName(language: Language): string {
  return conventions[language].name;
}

/** Every digit, grouped: `328,917`. */
export function formatNumber(value: number | bigint): string {
  return locale.number.format(value);
}

/** With a fixed number of decimals: `1,204.50`. */
export function formatDecimal(value: number, digits: 0 | 1 | 2): string {
  return locale.decimals[digits].format(value);
}

/** A formatted number and its unit of time: `4.4 s`. */
export function withUnit(value: string, unit: DurationUnit): string {
  return `${value} ${locale.units[unit]}`;
}

/** `n1, n2 and n3`; `n1, n2 or n3`; `n1, n2, n3`. */
export function formatList(items: readonly string[], kind: ListKind = 'and'): string {
  if (kind === 'comma') return items.join(locale.betweenItems);
  return locale.lists[kind].formatToParts(items).reduce((text, { value }) => joinScripts(text, value), '');
}

/** Chinese text has a space next to a Latin name, which `Intl` leaves out: `n1 和 n2`. */
function joinScripts(left: string, right: string): string {
  const needsSpace = /\p{Script=Han}[\w$]|\w\p{Script=Han}/u.test(left.slice(-1) + right.slice(0, 1));
  return needsSpace ? `${left} ${right}` : left + right;
}

/** Complete sentences as one paragraph. Empty ones are left out. */
export function joinSentences(sentences: readonly string[]): string {
  return sentences.filter((sentence) => sentence !== '').join(locale.betweenSentences);
}

/** Statements that each stand alone, on one line: `R3 · leader n5`. Empty ones are left out. */
export function joinFacts(facts: readonly string[]): string {
  return facts.filter((fact) => fact !== '').join(' · ');
}

/** A label and its value: `Leader: n5`. */
export function withLabel(label: string, value: string): string {
  return `${label}${locale.afterLabel}${value}`;
}

/** Time of day: `01:03:46`. Takes milliseconds since 1970. */
export function formatClock(ms: number): string {
  return locale.clock.format(ms);
}

/** Time of day without seconds: `01:03`. */
export function formatMinute(ms: number): string {
  return locale.minute.format(ms);
}

/** `2026-11-21`. */
export function formatDay(ms: number): string {
  return locale.day.format(ms);
}

/** Date and time of day: `2026-11-21 01:03:46`. */
export function formatMoment(ms: number): string {
  return `${formatDay(ms)} ${formatClock(ms)}`;
}

/** With milliseconds and time zone, for tooltips and the clipboard: `2026-11-21 01:03:46.912 UTC`. */
export function formatExact(ms: number): string {
  const zone = formatZone(ms);
  return `${formatDay(ms)} ${locale.exactClock.format(ms)}.${String(new Date(ms).getMilliseconds()).padStart(3, '0')} ${zone}`.trim();
}

export function isTimeZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
}
