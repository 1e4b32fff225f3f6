import { Ellipsis } from 'lucide-react';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useFlows } from '#state/flows.tsx';
import { useMayRun } from '#state/sign-in/use-person.ts';
import { Menu, type MenuItem } from '#ui/menu.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from '#flows/open-command.ts';
import type { SaveRequest } from './save-run.tsx';

interface MessagesMenuProps {
  readonly stream: StreamKey;
  /** The subject that is filtered for. Empty: none. */
  readonly subject: string;
  /** The number of a search's matches. `null`: no search, so the menu acts on the range. */
  readonly matches: number | null;
  /** Hands over the messages that are meant. */
  readonly withChosen: (act: (chosen: SaveRequest) => void) => void;
  readonly onSave: (chosen: SaveRequest) => void;
  readonly onChanged: () => void;
}

/** What can be done with the messages that the filters choose. */
export function MessagesMenu({ stream, subject, matches, withChosen, onSave, onChanged }: MessagesMenuProps) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  const mayReplay = useFlows().FailureActions !== undefined;
  const mayPurge = useMayRun('streamPurge');
  const replay = ({ range, search }: SaveRequest) =>
    open({ resend: { kind: 'replay', ...range, only: search?.sequences ?? null, target: { kind: 'original' } } });
  const saving: MenuItem = {
    label: matches === null ? t('messages:save.range') : t('messages:save.matches', { count: matches }),
    onChoose: () => withChosen(onSave),
  };
  const replaying: MenuItem = {
    label: t(matches === null ? 'failures:replayRange' : 'failures:replayMatches'),
    onChoose: () => withChosen(replay),
  };
  const purging: MenuItem = {
    label: t('messages:purgeSubject'),
    onChoose: () =>
      open({
        command: { kind: 'streamPurge', stream, filter: subject, upToSequence: null, keep: null },
        name: streamPlace(stream).name,
        targets: [],
        onSent: onChanged,
      }),
  };
  return (
    <Menu
      label={t('messages:menu')}
      icon={<Ellipsis size={16} aria-hidden />}
      groups={[
        { id: 'copy', items: matches === 0 ? [] : mayReplay ? [saving, replaying] : [saving] },
        { id: 'final', isDanger: true, items: mayPurge && subject !== '' ? [purging] : [] },
      ]}
    />
  );
}
