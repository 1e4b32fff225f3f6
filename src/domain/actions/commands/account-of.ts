import { consumerPlace, streamPlace, type AccountId, type DomainName } from '#domain/base/ids.ts';
import type { Command } from './command.ts';

/** The account of the stream or consumer that a command targets; `null` for commands on servers or the meta group. */
export function accountOf(command: Command): AccountId | null {
  return accountAndDomainOf(command)?.account ?? null;
}

/** Like {@link accountOf}, with the domain. */
export function accountAndDomainOf(
  command: Command,
): { readonly account: AccountId; readonly domain: DomainName } | null {
  if ('stream' in command) return streamPlace(command.stream);
  if ('account' in command) return command;
  if ('consumer' in command) return streamPlace(consumerPlace(command.consumer).stream);
  return null;
}
