import { streamPlace } from '#domain/base/ids.ts';
import { isStopped } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { useCopies } from '#state/cluster/use-copies.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { isConversionCopy, useHandovers } from '#state/handovers/use-handovers.ts';
import { fullName } from '#text/name-label.ts';
import { useTranslation } from '#ui/translate.ts';
import { describeFailoverLoss } from '#widgets/handovers/handover-text.ts';
import { Section } from './section.tsx';

/** A site may have hundreds of mirrors. The others are under *Flows between sites*. */
const maxShown = 10;

/** Offers a failover to the mirrors that an incident has cut off from their origins. */
export function FailoverOffer({ incident }: { readonly incident: Incident }) {
  const { t } = useTranslation();
  const { HandoverButton } = useFlows();
  const { handovers } = useHandovers();
  const cutOff = useCopies().rows.filter(
    ({ kind, stream, state, outOfView }) =>
      kind === 'mirror' &&
      !isConversionCopy(handovers, stream) &&
      outOfView !== 'stream' &&
      (outOfView !== null || isStopped(state)),
  );
  const { rows: streams } = useStreams(cutOff.length > 0);
  const subjects = incident.findings.flatMap((finding) => finding.subjects);
  const servers = new Set(subjects.flatMap((one) => (one.kind === 'server' ? one.server : [])));
  const affected = new Set([
    ...subjects.flatMap((one) => (one.kind === 'stream' ? one.stream : [])),
    ...streams
      .filter(({ replicas }) => replicas.some(({ server }) => server !== null && servers.has(server)))
      .map(({ key }) => key),
  ]);
  const mirrors = cutOff.filter(
    ({ stream, upstream }) => affected.has(stream) || (upstream !== null && affected.has(upstream)),
  );
  if (HandoverButton === undefined || mirrors.length === 0 || incident.phase !== 'open') return null;
  return (
    <Section title={t('handovers:failover')}>
      <p className="text-text-2">{t('handovers:offer')}</p>
      <ul className="flex flex-col gap-3">
        {mirrors.slice(0, maxShown).map((link) => (
          <li key={link.key} className="flex flex-col items-start gap-1.5">
            {describeFailoverLoss(t, link)}
            <HandoverButton
              task={{ kind: 'failOver', stream: link.stream }}
              label={t('handovers:failOverTo', { name: fullName(streamPlace(link.stream).name) })}
            />
          </li>
        ))}
      </ul>
      {mirrors.length > maxShown && (
        <p className="text-text-2">{t('handovers:moreMirrors', { more: mirrors.length - maxShown })}</p>
      )}
    </Section>
  );
}
