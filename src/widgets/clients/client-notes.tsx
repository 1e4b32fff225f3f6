import type { ClientList } from '../../domain/cluster/model/client-list';
import { joinSentences } from '../../ui/locale';
import { useTranslation, type Translate } from '../../ui/translate';
import { Age } from '../age';

/** What the list leaves out, if anything. */
export function cutText(t: Translate, { isCut, total, clients }: ClientList): string | null {
  if (!isCut) return null;
  return total === null ? t('clients:cut.some') : t('clients:cut.of', { shown: clients.length, total });
}

/** The foot of a list of connections: how to read it, and its age. */
export function ClientNotes({ list, more = [] }: { readonly list: ClientList; readonly more?: readonly string[] }) {
  const { t } = useTranslation();
  const notes = [
    cutText(t, list) ?? [],
    t('clients:note.direction'),
    more,
    list.clients.some(({ isUserWithheld }) => isUserWithheld) ? t('clients:note.withheld') : [],
  ].flat();
  return (
    <p className="type-small flex justify-between gap-4 border-t border-line px-3 py-1.5 text-text-3">
      <span>{joinSentences(notes)}</span>
      <span className="shrink-0">
        <Age at={list.at} ago />
      </span>
    </p>
  );
}
