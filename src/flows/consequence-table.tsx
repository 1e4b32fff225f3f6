import { clsx } from 'clsx';
import type { LostStream } from '#domain/actions/commands/command.ts';
import { useTranslation } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Name } from '#widgets/name.tsx';
import { consequenceKinds, type ConsequenceKind, type Consequences } from './consequences.ts';

const inks: Readonly<Record<ConsequenceKind, string>> = {
  lost: 'text-crit-ink',
  unavailable: 'text-warn-ink',
  underReplicated: 'text-warn-ink',
  quorum: 'text-text',
  risk: 'text-warn-ink',
  change: 'text-text',
};

interface ConsequenceTableProps {
  readonly consequences: Consequences;
  /** Each is named, so that nobody accepts a loss of data on a count alone. */
  readonly lost: readonly LostStream[];
}

export function ConsequenceTable({ consequences, lost }: ConsequenceTableProps) {
  const { t } = useTranslation();
  const kinds = consequenceKinds.filter((kind) => consequences[kind]?.length);
  if (kinds.length === 0) return null;
  return (
    <table aria-label={t('effects:consequences')} className="w-full table-fixed border-b border-line">
      <tbody>
        {kinds.map((kind) => (
          <tr key={kind} data-consequence={kind} className="border-t border-line align-top">
            <th scope="row" className={clsx('type-strong w-21 py-1.5 pr-2 text-left', inks[kind])}>
              {t(`effects:consequence.${kind}`)}
            </th>
            <td className="py-1.5">
              {kind === 'lost' && lost.length > 0 && <LostStreams streams={lost} />}
              {consequences[kind]?.map((sentence) => (
                <p key={sentence}>{sentence}</p>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function LostStreams({ streams }: { readonly streams: readonly LostStream[] }) {
  const { t } = useTranslation();
  return (
    <ul className="max-h-60 overflow-y-auto">
      {streams.map(({ account, name, unplaced }) => (
        <li key={`${account}\n${name}`}>
          <AccountPrefix name={account} />
          <Name text={name} className="type-strong" />
          {unplaced && <span className="text-text-2"> · {t('effects:unplaced')}</span>}
        </li>
      ))}
    </ul>
  );
}
