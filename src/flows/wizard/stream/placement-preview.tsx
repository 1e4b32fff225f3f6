import { deepEqual } from '#domain/base/equality.ts';
import { freeBytes } from '#domain/cluster/placement/constraints.ts';
import type { PlacementScope, StreamContext } from '#domain/config/stream/context.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { previewPlacement, type PlacementCandidate } from '#domain/config/stream/placement-preview.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts, joinSentences } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { describeObstacle } from '#widgets/placement/explanation-text.ts';

interface PlacementPreviewProps {
  readonly config: StreamConfig;
  readonly context: StreamContext;
}

/** Shows which servers could hold a replica, and why the others cannot. */
export function PlacementPreview({ config, context }: PlacementPreviewProps) {
  const { t } = useTranslation();
  const { room, edited } = context;
  if (room === null) return null;
  const held = edited === null || movesAway(config, edited.config) ? [] : edited.members;
  const needed = Math.max(Number(config.replicas), 1) - held.length;
  const { cluster, candidates, sure, unresponsive } = previewPlacement(config, room, held);
  return (
    <Panel title={t('wizard:placement.title')} padding="none">
      <div className="flex flex-col gap-1 px-3 py-2 text-text-2" data-testid="wizard-placement" data-sure={sure}>
        {edited !== null && needed <= 0 ? (
          <p>{t('wizard:placement.keeps')}</p>
        ) : (
          <p>
            {joinSentences([
              cluster === null
                ? t('wizard:placement.noServer')
                : t('wizard:placement.cluster', {
                    cluster: literal(cluster),
                    sure,
                    count: candidates.length,
                    replicas: needed,
                  }),
              unresponsive > 0 ? t('wizard:placement.notResponding', { count: unresponsive }) : '',
            ])}
          </p>
        )}
      </div>
      {(edited === null || needed > 0) && candidates.length > 0 && (
        <ul className="max-h-72 overflow-y-auto border-t border-line">
          {candidates.map((candidate) => (
            <Row key={candidate.server} candidate={candidate} room={room} config={config} />
          ))}
        </ul>
      )}
      <p className="type-small border-t border-line px-3 py-2 text-text-3">{t('wizard:placement.computed')}</p>
    </Panel>
  );
}

function Row({
  candidate,
  room,
  config,
}: {
  candidate: PlacementCandidate;
  room: PlacementScope;
  config: StreamConfig;
}) {
  const { t } = useTranslation();
  const { server, obstacles } = candidate;
  const model = room.fit.servers.get(server);
  const free = model === undefined ? null : freeBytes(model, config.storage);
  const fits = obstacles.length === 0;
  const texts = fits
    ? [
        t('wizard:placement.eligible'),
        free === null
          ? ''
          : free === 'unlimited'
            ? t('wizard:placement.freeUnlimited')
            : t('wizard:placement.free', { free: formatBytes(free) }),
      ]
    : obstacles.map((obstacle) => describeObstacle(t, obstacle));
  const tone = fits ? 'ok' : obstacles.some(({ kind }) => kind === 'notKnown') ? 'unknown' : 'warn';
  return (
    <li className="flex gap-2 border-b border-line px-3 py-1 last:border-b-0" data-server={server} data-fits={fits}>
      <Mark tone={tone} className="mt-1" />
      <span className="min-w-0">
        <Name text={server} className="type-strong" /> <span className="text-text-2">{joinFacts(texts)}</span>
      </span>
    </li>
  );
}

/** Changing the placement moves the stream, so all replicas are placed again. */
function movesAway(config: StreamConfig, before: StreamConfig): boolean {
  return config.placement !== null && !deepEqual(config.placement, before.placement);
}
