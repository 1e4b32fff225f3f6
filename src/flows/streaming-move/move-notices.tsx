import type { ReactNode } from 'react';
import type { MoveFailure } from '#state/actions/use-move.ts';
import { Notice } from '#ui/notice.tsx';
import type { Tone } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { nameList } from '#text/name-list.ts';
import { describeMoveFailure } from './move-text.ts';

export const maxNamesShown = 6;
const maxNotices = 5;

/** What one channel or durable has to say. */
export interface ChannelNote {
  readonly name: string;
  /** For tests and tools. */
  readonly state: string;
  readonly tone: Tone;
  readonly text: string;
}

interface ChannelNoticesProps {
  readonly testId: string;
  readonly notes: readonly ChannelNote[];
  readonly actions?: (names: readonly string[]) => ReactNode;
}

/** One notice for all that say the same, so that one cause in a thousand channels is read once. */
export function ChannelNotices({ testId, notes, actions }: ChannelNoticesProps) {
  const { t } = useTranslation();
  const groups = new Map<string, { readonly note: ChannelNote; readonly names: string[] }>();
  for (const note of notes) {
    const group = groups.get(note.text) ?? { note, names: [] };
    group.names.push(note.name);
    groups.set(note.text, group);
  }
  const all = [...groups.values()].toSorted((a, b) => Number(b.note.tone === 'crit') - Number(a.note.tone === 'crit'));
  const rest = all.slice(maxNotices).flatMap(({ names }) => names);
  return (
    <>
      {all.slice(0, maxNotices).map(({ note, names }) => (
        <div key={note.text} data-testid={testId} data-state={note.state} className="wrap-anywhere">
          <Notice tone={note.tone} title={nameList(t, names, maxNamesShown)} actions={actions?.(names)}>
            {note.text}
          </Notice>
        </div>
      ))}
      {rest.length > 0 && (
        <p className="wrap-anywhere text-text-2">
          {t('streaming-move:moreNotices', { names: nameList(t, rest, maxNamesShown) })}
        </p>
      )}
    </>
  );
}

export function FailureNotice({ title, failure }: { readonly title: string; readonly failure: MoveFailure }) {
  const { t } = useTranslation();
  return (
    <div data-testid="move-refusal" data-state={'kind' in failure ? failure.kind : failure.code}>
      <Notice tone="warn" announce title={title}>
        {describeMoveFailure(t, failure)}
      </Notice>
    </div>
  );
}
