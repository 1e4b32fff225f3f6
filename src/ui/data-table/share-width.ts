/** In px. */
export interface Claim {
  /** What the column is meant to have at least. */
  readonly usual: number;
  /** What its content needs. */
  readonly needed: number;
}

/**
 * The least width of each column, such that none is cut while another has room to spare. If there is not enough for all,
 * the columns that lack least are served first, so that one endless text does not keep the others cut.
 */
export function shareWidth(claims: readonly Claim[], room: number): readonly number[] {
  const shares = claims.map(({ usual, needed }) => ({ usual, needed, width: Math.min(usual, needed) }));
  let left = room - shares.reduce((sum, { width }) => sum + width, 0);
  for (const goal of ['needed', 'usual'] as const) {
    const lack = (share: (typeof shares)[number]) => share[goal] - share.width;
    const lacking = shares.filter((share) => lack(share) > 0).sort((a, b) => lack(a) - lack(b));
    for (const [served, share] of lacking.entries()) {
      const granted = Math.min(lack(share), Math.floor(left / (lacking.length - served)));
      share.width += granted;
      left -= granted;
    }
  }
  return shares.map(({ width }) => width);
}
