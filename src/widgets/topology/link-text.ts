import { useMemo } from 'react';
import { connectionsOf } from '#domain/cluster/topology/tally.ts';
import type { TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import { unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatDecimal, withUnit } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import type { DataAttributes } from '#widgets/data-attributes.ts';

/** {@link createLinkTexts} in the language of the page. */
export function useLinkTexts(): TopologyLinkTexts {
  const { t } = useTranslation();
  return useMemo(() => createLinkTexts(t), [t]);
}

export interface TopologyLinkTexts {
  readonly name: (link: TopologyLink) => string;
  /** The link's second end. */
  readonly farEnd: (link: TopologyLink) => string;
  /** The state in a word or two. */
  readonly state: (link: TopologyLink) => string;
  /** A sentence stating what each end reports. */
  readonly sentence: (link: TopologyLink) => string;
}

/** Creates a link's name and descriptions, shared by titles, tables and details. */
export function createLinkTexts(t: Translate): TopologyLinkTexts {
  const farEnd = (link: TopologyLink): string => {
    if (link.to !== null) return literal(link.to);
    const cluster = farCluster(link);
    return cluster === null ? t('topology:unnamed') : t('topology:someOf', { cluster });
  };
  const name = (link: TopologyLink): string => {
    const from = literal(link.from);
    if (link.to !== null) return `${from} ${link.kind === 'route' ? '–' : '→'} ${literal(link.to)}`;
    const cluster = farCluster(link);
    return cluster === null ? t('topology:toUnnamed', { from }) : t('topology:toSomeOf', { from, cluster });
  };
  const state = (link: TopologyLink): string => {
    if (link.state === 'both' && link.outlier !== null) return t('topology:state.slow');
    return link.state === 'oneEnd' && link.mark === 'ok'
      ? t('topology:state.oneSide')
      : t(`topology:state.${link.state}`);
  };
  return { name, farEnd, state, sentence: (link) => linkSentence(t, link) };
}

/** The cluster that stands in for an unnamed far end. A leaf node is not described by its cluster. */
function farCluster({ kind, toCluster }: TopologyLink): string | null {
  return kind === 'leaf' || toCluster === null ? null : literal(toCluster);
}

function linkSentence(t: Translate, link: TopologyLink): string {
  const { state, endStatuses: texts, outlier, rtt } = link;
  if (state === 'both' && outlier !== null)
    return t('topology:detail.slow', { rtt: formatRtt(rtt), usual: formatRtt(outlier) });
  if (state === 'both' || state === 'missing' || state === 'unknown') return t(`topology:detail.${state}`);
  // Each sentence starts with the end that reports the link, or that has stopped reporting it.
  const startsAtFrom = texts[0] === (state === 'ended' ? 'absent' : 'listed');
  const [from, to] = startsAtFrom ? [link.from, link.to] : [link.to, link.from];
  if (from !== null && state === 'oneEnd' && texts.includes('outside'))
    return t('topology:detail.outside', { from: literal(from) });
  if (from === null || to === null) return t(`topology:unnamedDetail.${state}`);
  return t(`topology:detail.${state}`, { from: literal(from), to: literal(to) });
}

/** `0.42 ms`, `24 ms`, or a dash if none was measured. */
export function formatRtt(ms: number | null): string {
  return ms === null ? unknownText : withUnit(rttNumber(ms), 'ms');
}

/** With the unit's symbol in every language: in the graph, longer labels overlap. */
export function formatShortRtt(ms: number): string {
  return `${rttNumber(ms)} ms`;
}

function rttNumber(ms: number): string {
  return formatDecimal(ms, ms < 9.995 ? 2 : ms < 99.95 ? 1 : 0);
}

export function linkAttributes(link: TopologyLink): DataAttributes {
  return {
    'data-kind': link.kind,
    'data-from': link.from,
    'data-to': link.to ?? '',
    'data-link-state': link.state,
    'data-state': link.mark,
    'data-connections': connectionsOf(link),
    'data-outlier': String(link.outlier !== null),
    'data-rtt': link.rtt,
  };
}

/** Encodes a link for the URL: `route,n1,n4`. */
export function encodeLinkParam({ key }: TopologyLink): string {
  return key
    .split('\n')
    .map((part) => part.replace(/[%,]/g, encodeURIComponent))
    .join(',');
}
