interface PageQuery {
  readonly limit: string;
  readonly cursor?: string | undefined;
}

/** One page, in the order of the keys. A cursor is a key, so rows that come and go between requests shift nothing. */
export function onePage<Row, Item>(
  rows: readonly (readonly [key: string, row: Row])[],
  { limit, cursor }: PageQuery,
  toItem: (row: Row) => Item,
) {
  const after = cursor === undefined ? null : Buffer.from(cursor, 'base64url').toString();
  const rest = rows.filter(([key]) => after === null || key > after).sort(([a], [b]) => (a < b ? -1 : 1));
  const page = rest.slice(0, Number(limit));
  const [last = ''] = page.at(-1) ?? [];
  return {
    items: page.map(([, row]) => toItem(row)),
    total: rows.length,
    next: rest.length > page.length ? Buffer.from(last).toString('base64url') : null,
  };
}
