/**
 * Finds the first timestamp in what was copied from a log or a terminal, and rewrites it as `2026-11-21 03:10:07 +0100`.
 * It knows the formats of nats-server, ISO 8601, Go, journalctl and syslog, `date`, HTTP, access logs and Kubernetes.
 */

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const day = 86_400_000;

const monthName = `(?<month>${months.join('|')})[a-z]*`;
const clock = String.raw`(?<clock>\d\d?:\d\d(?::\d\d)?)(?:[.,]\d+)?(?<half> ?[ap]m\b)?`;
const formats = [
  String.raw`(?<year>2\d{3})[-/](?<month>\d\d?)[-/](?<date>\d\d?)(?:t|,? +)${clock}`,
  String.raw`\b(?<date>\d\d?)[ /]${monthName}[ /](?<year>2\d{3})(?::|,? +)${clock}`,
  String.raw`\b${monthName} +(?<date>\d\d?),? +(?:(?<year>2\d{3}),? +)?${clock}`,
  String.raw`^[iwef](?<month>\d\d)(?<date>\d\d) ${clock}`,
].map((source) => new RegExp(source, 'i'));

/** What may follow the time of day. Only capitals tell a zone from the name of a host. */
const ending =
  /^ ?(?:(?:UTC|GMT)?(?<offset>[+-]\d\d?:?(?:\d\d)?)\b|(?<name>Z|UTC|[A-Z]{2,3}T)\b)?(?: (?<year>2\d{3})$)?/;

/** Hours from UTC. Names that several zones share, such as CST, IST and BST, are left out. */
const zoneHours = new Map(
  Object.entries({ Z: 0, UTC: 0, GMT: 0, WET: 0, WEST: 1, CET: 1, CEST: 2, EET: 2, EEST: 3, JST: 9, KST: 9 }).concat(
    Object.entries({ EST: -5, EDT: -4, MST: -7, MDT: -6, PST: -8, PDT: -7, AEST: 10, AEDT: 11, SGT: 8, HKT: 8 }),
  ),
);

/** `null`: there is none, or its zone is not certain. Without a year, it is the latest such date up to `latest`. */
export function timestampIn(text: string, latest: number): string | null {
  const [first] = formats
    .map((format) => format.exec(text))
    .filter((match) => match !== null)
    .toSorted((a, b) => a.index - b.index);
  if (first === undefined) return null;
  const { month = '', date = '', half = '', ...parts } = first.groups ?? {};
  const after = ending.exec(text.slice(first.index + first[0].length))?.groups ?? {};
  const zone = after['offset'] ?? offsetOf(after['name']);
  if (zone === null) return null;
  const monthNumber = months.indexOf(month.toLowerCase()) + 1 || Number(month);
  const year = parts['year'] ?? after['year'] ?? latestYear(monthNumber, Number(date), latest);
  return `${year}-${monthNumber}-${date} ${parts['clock'] ?? ''}${half} ${zone}`;
}

function offsetOf(zoneName: string | undefined): string | null {
  if (zoneName === undefined) return '';
  const hours = zoneHours.get(zoneName);
  return hours === undefined ? null : `${hours < 0 ? '' : '+'}${hours}`;
}

function latestYear(month: number, date: number, latest: number): number {
  // A day of room, because the date begins earlier in some zones.
  const year = new Date(latest + day).getUTCFullYear();
  return Date.UTC(year, month - 1, date) <= latest + day ? year : year - 1;
}
