import type { DomainName, StreamAddress } from '../../base/ids';
import { domainOptions, natsCommand, shellArgument } from '../../base/shell';

/** Unpacks the one file of this console into a folder, and restores that. */
export function unpackCommand(file: string, domain: DomainName): string {
  const folder = `./${file.replace(/\.tar$/, '')}`;
  const line = (...words: readonly string[]) => words.map(shellArgument).join(' ');
  const restore = natsCommand('backup restore stream', [folder], domainOptions(domain));
  return [line('mkdir', folder), line('tar', 'xf', file, '-C', folder), restore].join(' &&\n');
}

/**
 * The commands of the `nats` tool that keep a stream in a folder, and bring it back. Before 0.5.0 they were `stream backup` and
 * `stream restore`, which it still takes, with a warning.
 */
export function backupCommands({ name, domain }: Pick<StreamAddress, 'name' | 'domain'>): {
  readonly backup: string;
  readonly restore: string;
} {
  const folder = `./${name}-backup`;
  // With its consumers, and after a look at its health: what is damaged is not worth keeping.
  return {
    backup: natsCommand('backup stream', [name, folder], ['--check', ...domainOptions(domain)]),
    restore: natsCommand('backup restore stream', [folder], domainOptions(domain)),
  };
}
