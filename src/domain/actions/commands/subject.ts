import { consumerPlace, streamPlace, type AccountId, type StreamKey } from '#domain/base/ids.ts';
import type { Command } from './command.ts';
import { nameInConfig } from './config-name.ts';

/** What a command acts on. */
export interface CommandSubject {
  /** `null` for a server, a client or a meta group. */
  readonly account: AccountId | null;
  /** From the outside in: stream and consumer, server and client, or a single name. */
  readonly names: readonly string[];
}

/** The stream that a command acts on, be it through one of its consumers. */
export function streamOf(command: Command): StreamKey | null {
  if ('consumer' in command) return consumerPlace(command.consumer).stream;
  return 'stream' in command ? command.stream : null;
}

/** Follows from the fields of a command, so a new kind that uses the same fields needs nothing here. */
export function subjectOf(command: Command): CommandSubject {
  if ('consumer' in command) {
    const { stream, name: consumer } = consumerPlace(command.consumer);
    const { account, name } = streamPlace(stream);
    return { account, names: [name, consumer] };
  }
  if ('stream' in command) {
    const { account, name } = streamPlace(command.stream);
    const created = command.kind === 'consumerCreate' ? [nameInConfig(command.config, 'name', 'durable_name')] : [];
    return { account, names: [name, ...created] };
  }
  if ('account' in command) return { account: command.account, names: [nameInConfig(command.config, 'name')] };
  if ('cid' in command) return { account: null, names: [command.server, `#${String(command.cid)}`] };
  if ('server' in command) return { account: null, names: [command.server] };
  if (!('target' in command)) return { account: null, names: [command.domain] };
  return { account: null, names: [command.target.kind === 'server' ? command.target.name : command.target.id] };
}
