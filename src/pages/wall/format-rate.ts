import { formatRateParts, joinValueAndUnit } from '#text/format.ts';

/** Messages per second without the unit of time: `842`, `1.20 k`. */
export function formatRateAmount(rate: number | null): string {
  return joinValueAndUnit(formatRateParts(rate, ''));
}

/** `842/s`, `1.20 k/s`. */
export function formatRate(rate: number | null): string {
  return formatRateAmount(rate) + (rate === null ? '' : '/s');
}
