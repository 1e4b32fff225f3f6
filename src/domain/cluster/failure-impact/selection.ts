import { serverName, type ServerName } from '#domain/base/ids.ts';

/**
 * Encodes servers for a page address: `n1,n4`. Commas in names are escaped, so that every selection has a distinct
 * encoding.
 */
export function selectionText(servers: readonly ServerName[]): string {
  return [...new Set(servers)]
    .sort()
    .map((name) => name.replace(/[%,]/g, encodeURIComponent))
    .join(',');
}

/** Parses the output of {@link selectionText}, or a handwritten list. */
export function selectionOf(text: string): readonly ServerName[] {
  const names = text.split(',').map((part) => part.trim().replace(/%2C/gi, ',').replace(/%25/g, '%'));
  return [...new Set(names.filter(Boolean))].map(serverName);
}
