/** A stretch of time, in ms since 1970. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** Both ends count. Everything overlaps with no period. */
export function overlaps(one: Period, other: Period | undefined): boolean {
  return other === undefined || (one.from <= other.to && one.to >= other.from);
}
