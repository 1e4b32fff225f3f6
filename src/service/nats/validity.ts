/** Such as `2026-03-01 14:05:00 UTC`. The time may come from a file, and so be any number. */
export function utcTime(unixSeconds: number): string {
  const date = new Date(unixSeconds * 1000);
  return Number.isNaN(date.getTime()) ? 'an invalid date' : date.toISOString().replace(/T(.{8}).*/, ' $1 UTC');
}

export const thisClock = () => `This machine's clock shows ${utcTime(Date.now() / 1000)}.`;
