import { useMemo } from 'react';
import { isRoutine, type ActivityRow } from '#domain/actions/audit/activity.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { useShortPath } from '#state/account/use-only-account.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { formatAge } from '#text/format.ts';
import { NameScope } from '#ui/names/name-scope.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { eventText, eventTone } from '#widgets/activity/activity-text.ts';
import { formatWhen } from '#widgets/days.tsx';
import { Name } from '#widgets/name.tsx';
import { PagedList } from '#pages/wall/paged-list.tsx';
import { WallRow } from '#pages/wall/wall-row.tsx';
import { PageLayout } from './page-layout.tsx';

/** The wall shows the latest; the console has them all. */
const maxEvents = 12;
const minute: DurationMs = 60_000;

export function EventsPage() {
  const { t } = useTranslation();
  const shortPath = useShortPath();
  const nameOf = ({ subject, to }: ActivityRow) => shortPath(subject) || (to ?? '');
  const now = useNow();
  const { rows, loaded } = useRows('activity');
  const events = useMemo(
    () =>
      rows
        .filter((row) => !isRoutine(row))
        .toSorted((a, b) => b.at - a.at)
        .slice(0, maxEvents),
    [rows],
  );
  const [latest] = events;
  if (latest === undefined)
    return <PageLayout page="events" sentence={loaded ? t('wall:events.none') : null} hasNoRows />;
  const age = now - latest.at;
  return (
    <PageLayout
      page="events"
      sentence={age < minute ? t('wall:events.justNow') : t('wall:events.latest', { age: formatAge(age) })}
    >
      <NameScope rows={events} names={{ other: nameOf }}>
        <PagedList
          className="flex-1"
          rows={events.map((row) => (
            <WallRow
              key={row.id}
              testId="wall-event"
              tone={null}
              name={<EventName row={row} />}
              note={row.kind === 'link' ? t(`shell:link.${row.state}`) : <Name text={nameOf(row)} among="other" />}
              value={formatWhen(row.at, now)}
            />
          ))}
        />
      </NameScope>
    </PageLayout>
  );
}

/** An event is over, so it has no mark: that would read as a present state. */
function EventName({ row }: { readonly row: ActivityRow }) {
  const { t } = useTranslation();
  const tone = eventTone(row);
  return <span className={tone === null ? undefined : toneText[tone]}>{eventText(t, row)}</span>;
}
