import type { ClientList } from '#domain/cluster/model/client-list.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { PollNotes } from '#widgets/poll-notes.tsx';

/** What the list leaves out, if anything. */
export function cutText(t: Translate, { isCut, total, clients }: ClientList): string | null {
  if (!isCut) return null;
  return total === null ? t('clients:cut.some') : t('clients:cut.of', { shown: clients.length, total });
}

export function ClientNotes({ list, more = [] }: { readonly list: ClientList; readonly more?: readonly string[] }) {
  const { t } = useTranslation();
  const notes = [
    cutText(t, list) ?? [],
    t('clients:note.direction'),
    more,
    list.clients.some(({ isUserWithheld }) => isUserWithheld) ? t('clients:note.withheld') : [],
  ].flat();
  return <PollNotes notes={notes} at={list.at} />;
}
