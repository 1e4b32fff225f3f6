import { consumerPlace, streamPlace, type AccountId, type DomainName } from '../../base/ids';
import type { Command } from './command';

/** The account whose stream or consumer a command is about; `null`: it is about servers or the meta group. */
export function accountOf(command: Command): AccountId | null {
  return accountAndDomainOf(command)?.account ?? null;
}

/** The same with the domain that it is in. */
export function accountAndDomainOf(
  command: Command,
): { readonly account: AccountId; readonly domain: DomainName } | null {
  if ('stream' in command) return streamPlace(command.stream);
  if ('account' in command) return command;
  if ('consumer' in command) return streamPlace(consumerPlace(command.consumer).stream);
  return null;
}
