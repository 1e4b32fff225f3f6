import { intendedDomain, subjectsTakenTwice } from '#domain/cluster/model/upstreams.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { StreamSourceConfig } from '#domain/config/stream/source-fields.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import type { KnownContext } from './use-stream-context.ts';

type Sites = NonNullable<KnownContext['sites']>;

/** The mistakes with upstreams in other domains that servers accept, and that the findings would report later. */
export function siteWarnings(
  t: Translate,
  { mirror, sources, subjects }: Pick<StreamConfig, 'mirror' | 'sources' | 'subjects'>,
  sites: Sites,
): readonly { readonly path: string; readonly text: string }[] {
  const links = mirror
    ? [{ link: mirror, at: 'mirror' }]
    : sources.map((link, index) => ({ link, at: `sources.${index}` }));
  return links.flatMap(({ link, at }) => {
    const text = warningOf(t, link, subjects, sites);
    return text === null ? [] : { path: `${at}.name`, text };
  });
}

function warningOf(t: Translate, link: StreamSourceConfig, own: readonly string[], sites: Sites): string | null {
  const external = link.external?.api || undefined;
  const upstream = sites.streams.find(
    ({ account, domain, name }) =>
      account === sites.account &&
      name === link.name &&
      (external === undefined ? domain === sites.domain : external === `$JS.${domain}.API`),
  );
  const stream = literal(link.name);
  if (upstream === undefined) {
    const domain = intendedDomain(sites.streams, sites, { name: link.name, ...(external && { external }) });
    if (domain === null) return null;
    return t('copies:warning.otherDomain', { stream, domain: literal(domain), api: literal(`$JS.${domain}.API`) });
  }
  const filters = [link.filterSubject, ...link.subjectTransforms.map(({ source }) => source)].filter(
    (one) => one !== '',
  );
  const twice = subjectsTakenTwice(own, filters, upstream.config?.subjects ?? []);
  if (twice.length === 0 || upstream.domain === sites.domain) return null;
  return t('copies:warning.takenTwice', { stream, subjects: formatList(twice.map(literal), 'comma') });
}
