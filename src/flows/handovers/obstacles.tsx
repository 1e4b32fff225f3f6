import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { HandoverTask } from '#domain/handovers/handover.ts';
import type { HandoverPlan, ObstacleCode } from '#domain/handovers/plan.ts';
import { useEndAccounts } from '#state/handovers/use-end-names.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { InFooter } from '#ui/footer-slot.tsx';
import { useTranslation } from '#ui/translate.ts';
import { namesOfLeg } from '#widgets/handovers/handover-text.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { useCopiesOf } from '#flows/plan/dependents.ts';
import { PlanAnswer } from '#flows/plan/plan-answer.tsx';
import { EditWay, OverviewWay, PageWay, RepairWay } from '#flows/plan/way-on.tsx';
import { valuesOfRemark } from './plan-text.ts';

interface ObstaclesProps {
  readonly kind: HandoverTask['kind'];
  readonly stream: StreamModel;
  readonly plan: HandoverPlan;
}

/** What stands in a handover's way, and the button that leads past the first of it. */
export function Obstacles({ kind, stream, plan: { obstacles, legs } }: ObstaclesProps) {
  const { t } = useTranslation();
  const names = namesOfLeg(legs[0], useEndAccounts());
  const real = obstacles.filter(({ code }) => code !== 'noChange');
  const [first] = real;
  if (first === undefined) return <PlanAnswer tone="unknown" title={t('handovers:obstacles.noChange')} />;
  return (
    <>
      <PlanAnswer
        isRefusal
        tone="warn"
        title={t(kind === 'convert' ? 'handovers:notConvertible' : 'effects:refused')}
        more={real.map((one) => t(`handovers:obstacles.${one.code}`, valuesOfRemark(t, one, names)))}
      />
      <InFooter>
        <WayPast code={first.code} stream={stream} />
      </InFooter>
    </>
  );
}

const liftedByEdit: readonly ObstacleCode[] = ['editable', 'wouldDisplace', 'outgrowsLimit', 'isClosed'];

function WayPast({ code, stream }: { readonly code: ObstacleCode; readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [copy] = useCopiesOf(code === 'isCopied' ? [stream.key] : []);
  if (liftedByEdit.includes(code)) return <EditWay stream={stream.key} />;
  if (code === 'damaged') return <RepairWay stream={stream} />;
  if (code === 'unsettled') return <OverviewWay />;
  if (copy === undefined) return null;
  if (copy.kind === 'source') return <EditWay stream={copy.stream} />;
  const place = streamPlace(copy.stream);
  const label = t('handovers:openStream', { to: nameInWidth(place.name, 24) });
  return <PageWay href={paths.stream(cluster, place)} label={label} />;
}
