/** Normalises an RFC 3339 timestamp for comparison, to the nanosecond: one instant can be written in several ways. */
export function canonicalTime(text: string): string {
  const [, fraction = ''] = /\.(\d+)/.exec(text) ?? [];
  const seconds = Date.parse(text.replace(/\.\d+/, ''));
  return Number.isNaN(seconds) ? text : `${seconds}.${fraction.replace(/0+$/, '')}`;
}
