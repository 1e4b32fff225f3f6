import type { ServerModel, StreamModel } from '../../domain/cluster/model/cluster-model';
import { paths } from '../../state/paths';
import { literal } from '../../widgets/literal';
import type { OfferedScreens } from './use-screens';

export interface PaletteEntry {
  readonly id: string;
  readonly text: string;
  readonly href: string;
  readonly what:
    | { readonly kind: 'screen' }
    | { readonly kind: 'server' }
    | { readonly kind: 'cluster'; readonly state: string }
    | { readonly kind: 'stream'; readonly account: string };
}

/** Lists every navigable page under its literal name. */
export function paletteEntries(
  cluster: string,
  { destinations, nameOf }: OfferedScreens,
  servers: readonly ServerModel[],
  streams: readonly StreamModel[],
): readonly PaletteEntry[] {
  return [
    ...destinations.map(({ screen, href }) => ({
      id: `screen ${screen}`,
      text: nameOf(screen),
      href: href(cluster),
      what: { kind: 'screen' } as const,
    })),
    ...servers.map(({ name }) => ({
      id: `server ${name}`,
      text: literal(name),
      href: paths.server(cluster, name),
      what: { kind: 'server' } as const,
    })),
    ...streams.map((stream) => ({
      id: `stream ${stream.key}`,
      text: literal(stream.name),
      href: paths.stream(cluster, stream),
      what: { kind: 'stream', account: literal(stream.accountName) } as const,
    })),
  ];
}

/** Returns up to `maxResults` entries: names that start with the query first, then those that contain all its words. */
export function matchEntries(
  entries: readonly PaletteEntry[],
  query: string,
  maxResults: number,
): { readonly shown: readonly PaletteEntry[]; readonly more: number } {
  const text = query.trim().toLowerCase();
  const words = text.split(/\s+/u);
  const found = entries.filter((entry) => {
    const hay = `${entry.text} ${entry.what.kind === 'stream' ? entry.what.account : ''}`.toLowerCase();
    return words.every((word) => hay.includes(word));
  });
  const rank = (entry: PaletteEntry) => (entry.text.toLowerCase().startsWith(text) ? 0 : 1);
  return {
    shown: found.toSorted((a, b) => rank(a) - rank(b)).slice(0, maxResults),
    more: Math.max(found.length - maxResults, 0),
  };
}
