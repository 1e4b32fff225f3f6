import type { DomainName, StreamAddress } from '#domain/base/ids.ts';
import { domainOptions, natsCommand, shellArgument } from '#domain/base/shell.ts';

/** A command that extracts Conclave's backup archive into a folder and restores from it. */
export function unpackCommand(file: string, domain: DomainName, inContext: (command: string) => string): string {
  const folder = `./${file.replace(/\.tar$/, '')}`;
  const line = (...words: readonly string[]) => words.map(shellArgument).join(' ');
  const restore = natsCommand('backup restore stream', [folder], domainOptions(domain));
  return [line('mkdir', folder), line('tar', 'xf', file, '-C', folder), inContext(restore)].join(' &&\n');
}

/**
 * The `nats` CLI commands to back a stream up to a folder and restore it. Before 0.5.0 they were `stream backup` and
 * `stream restore`, which still work with a warning.
 */
export function backupCommands({ name, domain }: Pick<StreamAddress, 'name' | 'domain'>): {
  readonly backup: string;
  readonly restore: string;
} {
  const folder = `./${name}-backup`;
  // Includes consumers and checks the stream first: a damaged backup is not worth keeping.
  return {
    backup: natsCommand('backup stream', [name, folder], ['--check', ...domainOptions(domain)]),
    restore: natsCommand('backup restore stream', [folder], domainOptions(domain)),
  };
}
