import type { AccountModel } from '#domain/cluster/model/cluster-model.ts';
import { maxSearchTextLength } from '#domain/messages/reading/message-search.ts';
import { handOverTerms } from '#state/messages/search-terms.ts';
import { literal } from '#text/literal.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import type { Translate } from '#text/translator.ts';
import type { PaletteEntry } from './palette-entries.ts';

/** Of more accounts, one is chosen on the page. */
const maxAccounts = 3;

/** For a query that could be an order's number or another ID: one word with a digit. */
export function messageSearchEntries(
  t: Translate,
  cluster: string,
  accounts: readonly Pick<AccountModel, 'id' | 'name'>[],
  query: string,
): readonly PaletteEntry[] {
  const text = query.trim();
  if (text.length < 3 || text.length > maxSearchTextLength || /\s/u.test(text) || !/\d/u.test(text)) return [];
  const entry = (label: string, account = ''): PaletteEntry => ({
    id: `search ${account}`,
    text: label,
    detail: t('palette:kind.action'),
    href: paths.search(cluster, { account }),
    onChoose: () => handOverTerms({ text: { kind: 'text', text, matchCase: false } }),
  });
  if (accounts.length <= 1 || accounts.length > maxAccounts)
    return [entry(t('palette:search', { text: literal(text) }))];
  return accounts.map(({ id, name }) =>
    entry(t('palette:searchIn', { account: fullName(name), text: literal(text) }), id),
  );
}
