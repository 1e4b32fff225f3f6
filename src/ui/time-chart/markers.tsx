import { clsx } from 'clsx';
import { formatNumber } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { percent, shareOf, type Marker, type TimeAxis } from './chart.ts';
import { formatOnAxis } from './geometry.ts';
import type { MarkerGroup } from './marker-groups.ts';

interface MarkersProps {
  readonly axis: TimeAxis;
  readonly groups: readonly MarkerGroup[];
}

const maxListed = 12;

function inkOf({ tone }: Marker): string {
  return tone === 'crit' ? 'text-crit-ink' : tone === 'warn' ? 'text-warn-ink' : 'text-text-2';
}

/** The icons and names of what happened, as links. */
export function MarkerLinks({ axis, groups }: MarkersProps) {
  return groups.map(({ lead, all, side }) => {
    const lines = all.slice(0, maxListed).map(({ at, label }) => `${formatOnAxis(axis, at)} ${label}`);
    const share = shareOf(axis, lead.at);
    const more = all.length > 1 ? `+${formatNumber(all.length - 1)}` : '';
    return (
      <a
        key={lead.id}
        href={lead.href}
        title={[...lines, ...(all.length > maxListed ? ['…'] : [])].join('\n')}
        data-testid="chart-marker"
        className={clsx(
          'type-small absolute inset-y-0 flex items-center whitespace-nowrap hover:underline focus-visible:focus-ring-inset',
          side === 'left' ? '-mr-3 flex-row-reverse' : '-ml-3',
          inkOf(lead),
        )}
        style={side === 'left' ? { right: percent(1 - share) } : { left: percent(share) }}
      >
        <span className="flex w-6 justify-center">{lead.tone === null ? lead.icon : <Mark tone={lead.tone} />}</span>
        <span className={clsx(side === null && 'sr-only')}>
          <bdi>{lead.label}</bdi> <span className="text-text-3">{more}</span>
        </span>
      </a>
    );
  });
}
