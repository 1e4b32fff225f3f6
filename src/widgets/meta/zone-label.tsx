import { clsx } from 'clsx';
import type { ServerName } from '#domain/base/ids.ts';
import { respondingIn, type MetaZone } from '#domain/cluster/meta/arrange.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import type { MetaDiagramContext } from './diagram-context.ts';

interface ZoneLabelProps {
  /** Empty if there is no tag; `null` if the servers' location is unknown. */
  readonly name: string | null;
  readonly kind: 'zone' | 'cluster';
  readonly servers: readonly ServerName[];
  readonly use: MetaDiagramContext;
}

/** The name of a zone or cluster. Clicking selects or deselects all of its servers. */
export function ZoneLabel({ name, kind, servers, use: { pick } }: ZoneLabelProps) {
  const { t } = useTranslation();
  const text = name === null ? t('meta:unplaced') : name === '' ? t('meta:untagged') : literal(name);
  const content = <Name text={text} />;
  const look = 'type-mono inline-flex max-w-full items-center gap-1.5 wrap-anywhere';
  if (name === null || name === '' || servers.length === 0)
    return <span className={clsx(look, 'text-text-3')}>{content}</span>;
  const whole = servers.every((server) => pick.chosen.has(server));
  const others = [...pick.chosen].filter((server) => !servers.includes(server));
  return (
    <button
      type="button"
      aria-pressed={whole}
      data-testid="meta-place"
      data-place={name}
      title={t(kind === 'zone' ? 'meta:pickZone' : 'meta:pickCluster', { name: literal(name), count: servers.length })}
      className={clsx(
        look,
        'min-h-6 rounded-control px-1.5 underline decoration-line-strong underline-offset-4 hover:bg-raised',
        whole ? 'bg-accent-tint text-text' : 'text-text-2',
      )}
      onClick={() => pick.onChoose(whole ? others : [...others, ...servers])}
    >
      {content}
    </button>
  );
}

/** `2/3 responding`. */
export function ZoneResponding({ zone }: { readonly zone: MetaZone }) {
  const { t } = useTranslation();
  const { have, of } = respondingIn(zone);
  return t('meta:responding', { have: formatCount(have), of });
}
