import { clsx } from 'clsx';
import { ChevronDown, ChevronRight } from 'lucide-react';
import { isLeafNode, type Client } from '#domain/cluster/model/client-list.ts';
import { formatCount, unknownText } from '#text/format.ts';
import { Mark } from '#ui/mark.tsx';
import type { NameKind } from '#ui/names/name-scope.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { isApplication, type ClientRow, type ClientView } from './client-rows.ts';

/** The name, preceded by the state of the application's row and followed by what sets the connection apart. */
export function ClientName({ row, view }: { readonly row: ClientRow; readonly view: ClientView }) {
  const { t } = useTranslation();
  const { name, place, clients, slow } = row;
  const [client] = clients;
  const Chevron = place === 'expanded' ? ChevronDown : ChevronRight;
  const note = isApplication(row)
    ? `×${formatCount(clients.length)}`
    : client.isOwn
      ? t('clients:own')
      : isLeafNode(client) && view !== 'leafNodes' && t('clients:leafNode');
  // A leaf node reports its own end of the connection without a name.
  const nameless = isApplication(row) ? 'unnamed' : isLeafNode(client) ? 'toHub' : 'unnamedConnection';
  // The names of applications line up, whether or not something precedes them.
  const indent = place === 'child' ? 'pl-8' : view === 'applications' && place === 'single' && slow === 0 && '@xl:pl-5';
  return (
    <span className={clsx('flex items-center gap-1.5', indent)}>
      {isApplication(row) && (
        <Chevron
          size={14}
          role="img"
          aria-label={t(place === 'expanded' ? 'clients:expanded' : 'clients:collapsed')}
          className="shrink-0 text-text-3"
        />
      )}
      {slow > 0 && <Mark tone="warn" size={14} label={t('clients:slow')} />}
      {name !== null ? (
        <Name text={name} among="client" className={clsx(place !== 'child' && 'type-strong')} />
      ) : (
        <span className="truncate text-text-2">{t(`clients:${nameless}`, { cid: String(client.cid) })}</span>
      )}
      {note !== false && <span className="type-small shrink-0 text-text-3">{note}</span>}
    </span>
  );
}

/** The distinct values among a row's connections. */
export function distinct({ clients }: ClientRow, of: (client: Client) => string | null): readonly string[] {
  return [...new Set(clients.map(of))].filter((value) => value !== null);
}

/** The first of {@link distinct}, without reading all connections. */
export function firstValue({ clients }: ClientRow, of: (client: Client) => string | null): string | null {
  const first = clients.find((client) => of(client) !== null);
  return first === undefined ? null : of(first);
}

const maxInTitle = 20;

/** The first of several values, and how many more there are. `full`: the same unabridged, for the title. */
export function FirstOf({
  values,
  among,
  full = values,
}: {
  readonly values: readonly string[];
  readonly among: NameKind;
  readonly full?: readonly string[];
}) {
  const [first] = values;
  if (first === undefined) return <span className="text-text-3">{unknownText}</span>;
  return (
    <span className="flex items-baseline gap-1 text-text-2">
      <Name text={first} full={full.slice(0, maxInTitle).join(', ')} among={among} />
      {values.length > 1 && <span className="type-small shrink-0 text-text-3">+{formatCount(values.length - 1)}</span>}
    </span>
  );
}
