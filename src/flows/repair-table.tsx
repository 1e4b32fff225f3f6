import type { Command } from '#domain/actions/commands/command.ts';
import { damagedOn } from '#domain/actions/preconditions/group.ts';
import { approximate } from '#domain/base/count.ts';
import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { formatCount, unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { Bar } from '#ui/bar.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';

interface RepairTableProps {
  readonly stream: StreamModel;
  readonly step: Command;
  /** The replica count that the repair ends with. */
  readonly size: number;
}

/** What each replica holds by its own report, and what the repair's next step does with it. */
export function RepairTable({ stream, step, size }: RepairTableProps) {
  const { t } = useTranslation();
  const damaged = damagedOn(stream).map(literal);
  const most = Math.max(0, ...stream.replicas.map(({ state }) => approximate(state?.messages ?? 0)));
  return (
    <table data-testid="repair-replicas" className="w-full text-left">
      {damaged.length > 0 && (
        <caption className="pb-2 text-left">
          {t('actions:repair.damaged', { count: damaged.length, servers: formatList(damaged) })}
        </caption>
      )}
      <thead>
        <tr className="type-label border-b border-line text-text-3 *:pb-1 *:font-normal">
          <th>{t('actions:targetServer')}</th>
          <th className="text-right">{t('actions:repair.messages')}</th>
          <th className="pl-5">{t('actions:repair.plan')}</th>
        </tr>
      </thead>
      <tbody>
        {stream.replicas.map((replica, at) => {
          const { server, role, state, isDamaged } = replica;
          const messages = formatCount(state?.messages ?? null);
          const fate = fateOf(replica, step, size);
          return (
            <tr key={server ?? at} className="border-b border-line *:py-2">
              <th scope="row" className="pr-3 font-normal">
                <Name text={server ?? unknownText} among="server" className="type-strong" />{' '}
                {role === 'leader' && <span className="type-small text-text-3">{t('actions:repair.leader')}</span>}
              </th>
              <td className="w-2/5">
                <div className="flex items-center gap-3">
                  <Bar
                    label={messages}
                    used={approximate(state?.messages ?? 0)}
                    limit={most}
                    tone={isDamaged ? 'crit' : null}
                  />
                  <span className={`min-w-12 shrink-0 text-right ${isDamaged ? 'type-strong text-crit-ink' : ''}`}>
                    {messages}
                  </span>
                </div>
              </td>
              <td className={`w-0 pl-5 whitespace-nowrap ${fate === 'kept' ? 'text-text-2' : 'type-strong'}`}>
                {t(`actions:repair.fate.${fate}`)}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function fateOf({ server, role, isDamaged }: ReplicaModel, step: Command, size: number) {
  const isScaledDown = step.kind === 'streamScale' && step.replicas < size;
  if (step.kind === 'streamMove' && step.from === server) return 'rebuilt';
  if (isScaledDown && (step.replicas === 1 ? role !== 'leader' : isDamaged)) return 'rebuilt';
  return isDamaged ? 'later' : 'kept';
}
