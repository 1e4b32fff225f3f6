import { existsSync, globSync, readFileSync } from 'node:fs';

/**
 * Finds the Debian archives that this machine already uses, so that no host is hard-coded.
 * @param text of one file
 * @param format `.sources` or `.list`
 * @returns URIs of the main archive (those that carry the plain release names), without a trailing slash
 */
export function archiveUris(text: string, format: 'deb822' | 'oneLine'): string[] {
  const found = format === 'deb822' ? fromDeb822(text) : fromLines(text);
  const main = found.filter(({ suites }) => suites.some((suite) => /^[a-z]+$/.test(suite)));
  return [...new Set(main.map(({ uri }) => uri.replace(/\/+$/, '')))].filter((uri) => /\/debian$/.test(uri));
}

function fromDeb822(text: string) {
  return text.split(/\n\s*\n/).flatMap((stanza) => {
    const lines = stanza.split('\n').filter((line) => !line.startsWith('#'));
    const field = (name: string) =>
      lines
        .find((line) => line.toLowerCase().startsWith(`${name.toLowerCase()}:`))
        ?.slice(name.length + 1)
        .trim()
        .split(/\s+/) ?? [];
    if (!field('Types').includes('deb') || field('Enabled')[0] === 'no') return [];
    return field('URIs').map((uri) => ({ uri, suites: field('Suites') }));
  });
}

function fromLines(text: string) {
  return text.split('\n').flatMap((line) => {
    const match = /^\s*deb\s+(?:\[[^\]]*\]\s+)?(\S+)\s+(\S+)\s/.exec(line);
    return match?.[1] === undefined || match[2] === undefined ? [] : [{ uri: match[1], suites: [match[2]] }];
  });
}

/** @returns the archives of this machine; empty unless it is Debian-based */
export function machineArchives(): string[] {
  const files = globSync(['/etc/apt/sources.list', '/etc/apt/sources.list.d/*.{list,sources}']).sort();
  const uris = files
    .filter(existsSync)
    .flatMap((file) => archiveUris(readFileSync(file, 'utf8'), file.endsWith('.sources') ? 'deb822' : 'oneLine'));
  return [...new Set(uris)];
}
