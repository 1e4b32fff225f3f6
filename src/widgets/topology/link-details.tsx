import { connectionsOf } from '#domain/cluster/topology/tally.ts';
import type { LinkKind, TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import { formatBytesParts, formatCount, joinValueAndUnit, unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts } from '#text/locale.ts';
import { KeyValues } from '#ui/key-values.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { formatRtt, useLinkTexts } from './link-text.ts';

/** Shows a link's details: what each end reports, the round-trip time and the number of connections. */
export function LinkDetails({ link }: { readonly link: TopologyLink }) {
  const { t } = useTranslation();
  const { sentence, farEnd, state } = useLinkTexts();
  const {
    endStatuses: texts,
    from,
    rtt,
    slowest,
    outlier,
    accounts,
    connections,
    pendingBytes,
    compression,
    kind,
  } = link;
  return (
    <div className="flex flex-col gap-3" data-testid="link-details">
      <p className="flex items-baseline gap-2">
        <Mark tone={link.mark} label={state(link)} />
        <span>{sentence(link)}</span>
      </p>
      <ul>
        {([literal(from), farEnd(link)] as const).map((name, end) => (
          <li key={name} className="flex gap-4">
            <bdi className="min-w-24 shrink-0 text-text-2">{name}</bdi>
            <span>{t(`topology:end.${texts[end === 0 ? 0 : 1]}`)}</span>
          </li>
        ))}
      </ul>
      <KeyValues
        items={[
          { label: t('topology:rtt'), value: describeRtt(t, rtt, slowest, outlier) },
          {
            label: t('topology:connections'),
            value: connections === 0 ? unknownText : describeConnections(t, kind, connections, accounts),
          },
          ...(kind === 'leaf'
            ? []
            : [
                {
                  label: t('topology:pending'),
                  value: connectionsOf(link) === 0 ? unknownText : joinValueAndUnit(formatBytesParts(pendingBytes)),
                },
              ]),
          ...(kind === 'gateway'
            ? []
            : [{ label: t('topology:compression'), value: literal(compression ?? unknownText) }]),
        ]}
      />
    </div>
  );
}

function describeRtt(t: Translate, rtt: number | null, slowest: number | null, usual: number | null): string {
  if (rtt === null) return unknownText;
  const text = t('topology:rttRange', { rtt: formatRtt(rtt), slowest: formatRtt(slowest) });
  return joinFacts([text, usual === null ? '' : t('topology:usual', { rtt: formatRtt(usual) })]);
}

function describeConnections(t: Translate, kind: LinkKind, connections: number, accounts: readonly string[]): string {
  const names = formatList(accounts.map(literal));
  if (accounts.length === 0) return formatCount(connections);
  return kind === 'leaf'
    ? t('topology:leafAccounts', { connections, names })
    : t('topology:ownAccounts', { connections, names, count: accounts.length });
}
