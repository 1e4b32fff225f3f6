import type { MoveRun } from '#domain/streaming/move/move.ts';
import type { ChannelList } from '#domain/streaming/system/system.ts';
import { formatAge } from '#text/format.ts';
import { Mark } from '#ui/mark.tsx';
import type { Translate } from '#ui/translate.ts';
import { useTranslation } from '#ui/translate.ts';
import { nameList } from '#text/name-list.ts';
import { ChannelNotices, maxNamesShown } from './move-notices.tsx';
import { describeObstacle } from './move-text.ts';
import { quietAfter, useReceiving } from './use-receiving.ts';

/** Something that must be true at the switch. `open`: what is not so yet; `null` if that is unknown. */
export interface SwitchCheck {
  readonly id: 'caughtUp' | 'obstacles' | 'publishers' | 'durables';
  readonly open: readonly string[] | null;
}

/** The conditions of the switch, as this page sees them. The engine checks them again. */
export function useSwitchChecks(run: MoveRun, list: ChannelList | null): readonly SwitchCheck[] {
  const moved = run.channels.filter(({ step }) => step !== 'switched');
  const names = moved.map(({ channel }) => channel);
  // A channel that is being published to is never caught up for long.
  const behind = moved.filter(
    ({ step, trouble }) => trouble !== null || (run.phase === 'copying' && step !== 'caughtUp'),
  );
  return [
    { id: 'caughtUp', open: behind.map(({ channel }) => channel) },
    { id: 'obstacles', open: run.obstacles?.map(({ channel }) => channel) ?? null },
    { id: 'publishers', open: useReceiving(list, names) },
    { id: 'durables', open: list?.isComplete === true ? onlineDurables(list, new Set(names)) : null },
  ];
}

function onlineDurables({ channels }: ChannelList, moved: ReadonlySet<string>): readonly string[] {
  const online = channels.flatMap(({ name, subscriptions }) =>
    subscriptions.flatMap(({ durable, queue, clientId, isOffline }) =>
      durable === null || isOffline || !moved.has(name) ? [] : [`${name}/${queue ?? clientId}/${durable}`],
    ),
  );
  return [...new Set(online)];
}

export const isMet = ({ open }: SwitchCheck): boolean => open?.length === 0;

export function describeCheck(t: Translate, { id, open }: SwitchCheck): string {
  if (open === null) return t(id === 'obstacles' ? 'streaming-move:check.unplanned' : 'streaming-move:check.unknown');
  if (open.length === 0) return t(`streaming-move:check.${id}.met`, { duration: formatAge(quietAfter) });
  return t(`streaming-move:check.${id}.open`, { count: open.length, names: nameList(t, open, maxNamesShown) });
}

interface SwitchChecklistProps {
  readonly checks: readonly SwitchCheck[];
  readonly obstacles: MoveRun['obstacles'];
}

export function SwitchChecklist({ checks, obstacles }: SwitchChecklistProps) {
  const { t } = useTranslation();
  const notes = (obstacles ?? []).map(({ channel, obstacle }) => ({
    name: channel,
    state: obstacle.kind,
    tone: 'warn' as const,
    text: describeObstacle(t, obstacle),
  }));
  return (
    <ol className="flex flex-col gap-3">
      {checks.map((check) => {
        const state = check.open === null ? 'unknown' : isMet(check) ? 'ok' : 'warn';
        return (
          <li key={check.id} data-testid="move-check" data-check={check.id} data-state={state} className="flex gap-2.5">
            <Mark tone={state} className="mt-1" />
            <div className="min-w-0 wrap-anywhere">
              <p className="type-strong">{t(`streaming-move:check.${check.id}.title`)}</p>
              {check.id === 'durables' && <p className="text-text-2">{t('streaming-move:check.durables.how')}</p>}
              <p className={state === 'warn' ? 'text-warn-ink' : 'text-text-2'}>{describeCheck(t, check)}</p>
              {check.id === 'obstacles' && notes.length > 0 && (
                <div className="mt-2 flex flex-col gap-2">
                  <ChannelNotices testId="move-obstacle" notes={notes} />
                </div>
              )}
            </div>
          </li>
        );
      })}
    </ol>
  );
}
