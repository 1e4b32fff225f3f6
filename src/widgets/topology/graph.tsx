import { useMemo, useRef, useState, type KeyboardEvent } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { hasIssue, linkTallyOf, type LinkTally } from '#domain/cluster/topology/tally.ts';
import type { TopologyLink, TopologyModel, TopologyServer } from '#domain/cluster/topology/topology-model.ts';
import { useTranslation } from '#ui/translate.ts';
import { useWidth } from '#ui/use-width.ts';
import { GatewayLines } from './graph-gateways.tsx';
import { GraphLegend } from './graph-legend.tsx';
import { LinkLine, type LinkStyle } from './graph-links.tsx';
import { ServerNode } from './graph-node.tsx';
import { RingBox } from './graph-ring.tsx';
import { layOut, lineBetween, type TopologyLayout } from './layout.ts';
import { plateHalf } from './ring-shape.ts';

export interface TopologyGraphProps {
  readonly topology: TopologyModel;
  readonly selected: ReadonlySet<ServerName>;
  readonly link: TopologyLink | null;
  readonly onSelect: (servers: readonly ServerName[]) => void;
  readonly onLink: (link: TopologyLink) => void;
}

/** The width assumed before the first layout, in px. */
const defaultWidth = 900;
/** In rings of up to this many servers, every line shows its round-trip time. */
const maxLabelledServers = 5;

/** Draws the servers in their clusters and the links between them. The links table is its accessible equivalent. */
export function TopologyGraph({ topology, selected, link, onSelect, onLink }: TopologyGraphProps) {
  const { t } = useTranslation();
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame) || defaultWidth;
  const nameless = t('topology:noCluster');
  const layout = useMemo(() => layOut(topology, width, nameless), [topology, width, nameless]);
  const toggle = (name: ServerName) =>
    onSelect(selected.has(name) ? [...selected].filter((other) => other !== name) : [...selected, name]);
  const toggleAll = (names: readonly ServerName[]) => {
    const others = [...selected].filter((name) => !names.includes(name));
    onSelect(names.every((name) => selected.has(name)) ? others : [...others, ...names]);
  };
  const drawn = topology.links.filter((one) => isDrawn(one, layout, selected, link));
  return (
    <div ref={frame} className="overflow-x-auto">
      <svg
        role="group"
        aria-label={t('topology:drawing')}
        viewBox={`0 0 ${String(layout.width)} ${String(layout.height)}`}
        width={layout.width}
        height={layout.height}
        className="mx-auto block max-w-none"
      >
        <g aria-hidden="true">
          {layout.rings.map((ring) => (
            <RingBox
              key={ring.cluster.name ?? ''}
              ring={ring}
              topology={topology}
              selected={ring.cluster.servers.every((name) => selected.has(name))}
              onToggle={toggleAll}
            />
          ))}
          <GatewayLines layout={layout} links={topology.links} selected={link} onLink={onLink} />
          {drawn.map((one) => (
            <PlacedLink
              key={one.key}
              link={one}
              layout={layout}
              selected={one.key === link?.key}
              faint={selected.size > 0 && !touches(one, selected)}
              onLink={onLink}
            />
          ))}
        </g>
        <Nodes topology={topology} layout={layout} selected={selected} onToggle={toggle} />
      </svg>
      <GraphLegend links={topology.links} isPartial={layout.rings.some(({ whole }) => !whole)} />
      {layout.moreLeafs > 0 && (
        <p className="px-3 text-text-2">{t('topology:moreLeafs', { count: layout.moreLeafs })}</p>
      )}
    </div>
  );
}

/**
 * Gateways are drawn between clusters instead. In a large mesh, only selected links and those with issues are drawn.
 */
function isDrawn(
  link: TopologyLink,
  { servers }: TopologyLayout,
  selected: ReadonlySet<ServerName>,
  asked: TopologyLink | null,
): boolean {
  const { kind, from, to } = link;
  if (kind === 'gateway') return false;
  if (to === null || kind === 'leaf') return servers.has(from);
  if (link.key === asked?.key || touches(link, selected)) return true;
  const ring = servers.get(from)?.ring;
  return ring?.whole === true || (hasIssue(link) && link.state !== 'unknown' && link.state !== 'ended');
}

function touches({ from, to }: TopologyLink, servers: ReadonlySet<ServerName>): boolean {
  return servers.has(from) || (to !== null && servers.has(to));
}

interface PlacedLinkProps {
  readonly link: TopologyLink;
  readonly layout: TopologyLayout;
  readonly selected: boolean;
  readonly faint: boolean;
  readonly onLink: (link: TopologyLink) => void;
}

function PlacedLink({ link, layout, selected, faint, onLink }: PlacedLinkProps) {
  const nameless = layout.leafs.find(({ key }) => key === link.key);
  const from = layout.servers.get(link.from);
  const to = link.to === null ? nameless : layout.servers.get(link.to);
  if (from === undefined || to === undefined) return null;
  const count = from.ring?.cluster.servers.length ?? 0;
  const look: LinkStyle =
    link.kind === 'leaf' || count <= maxLabelledServers ? 'plain' : from.ring?.whole === true ? 'bare' : 'thin';
  return (
    <LinkLine
      link={link}
      line={lineBetween(from, to)}
      selected={selected}
      faint={faint}
      look={look}
      // A square's diagonals cross at their midpoints; a pentagon's do not.
      labelAt={link.kind === 'route' && count === 4 ? 0.32 : 0.5}
      onSelect={onLink}
    />
  );
}

interface NodesProps {
  readonly topology: TopologyModel;
  readonly layout: TopologyLayout;
  readonly selected: ReadonlySet<ServerName>;
  readonly onToggle: (name: ServerName) => void;
}

/** All servers share one tab stop. Arrow keys move between them and Space selects. */
function Nodes({ topology, layout, selected, onToggle }: NodesProps) {
  const { t } = useTranslation();
  const servers = topology.servers.filter(({ name }) => layout.servers.has(name));
  const leafNames = new Set(layout.leafs.map(({ name }) => name));
  const [active, setActive] = useState<ServerName | null>(null);
  const tallies = useMemo(() => talliesOf(topology), [topology]);
  const first = servers.some(({ name }) => name === active) ? active : servers[0]?.name;
  const onKey = (server: TopologyServer) => (event: KeyboardEvent<SVGGElement>) => {
    if (event.key === ' ' || event.key === 'Enter') {
      event.preventDefault();
      onToggle(server.name);
      return;
    }
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const next = servers.at((servers.indexOf(server) + step) % servers.length);
    if (next === undefined) return;
    setActive(next.name);
    const nodes = event.currentTarget.parentElement?.querySelectorAll<SVGGElement>('[role=checkbox]');
    nodes?.[servers.indexOf(next)]?.focus();
  };
  return (
    <>
      {servers.map((server) => {
        const place = layout.servers.get(server.name);
        return (
          place && (
            <ServerNode
              key={server.name}
              server={server}
              place={place}
              isLeaf={leafNames.has(server.name)}
              selected={selected.has(server.name)}
              faint={selected.size > 0}
              tabbable={server.name === first}
              links={tallies.get(server.name) ?? { up: 0, of: 0 }}
              onToggle={onToggle}
              onKey={onKey(server)}
            />
          )
        );
      })}
      {layout.leafs.map(
        ({ key, name, x, y, half }) =>
          name === null && (
            <g key={key} aria-hidden="true">
              <rect
                x={x - half[0]}
                y={y - half[1]}
                width={2 * half[0]}
                height={2 * half[1]}
                rx={4}
                className="fill-panel stroke-unknown [stroke-dasharray:3_3]"
              />
              <text x={x} y={y + 4} textAnchor="middle" className="type-small fill-text-2">
                ?
              </text>
              <text x={x} y={y + plateHalf + 16} textAnchor="middle" className="type-small fill-text-3">
                {t('topology:unnamed')}
              </text>
            </g>
          ),
      )}
    </>
  );
}

function talliesOf({ links }: TopologyModel): ReadonlyMap<ServerName, LinkTally> {
  const linksOf = new Map<ServerName, TopologyLink[]>();
  for (const link of links)
    for (const name of link.to === null ? [link.from] : [link.from, link.to])
      linksOf.set(name, [...(linksOf.get(name) ?? []), link]);
  return new Map([...linksOf].map(([name, own]) => [name, linkTallyOf(own)]));
}
