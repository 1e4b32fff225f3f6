import type { Command } from '#domain/actions/commands/command.ts';
import {
  consumerPlace,
  serverName,
  streamPlace,
  type AccountId,
  type ConsumerKey,
  type ServerName,
  type StreamKey,
} from '#domain/base/ids.ts';
import { domainOptions, natsCommand } from '#domain/base/shell.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { MessageKey } from '#text/translator.ts';
import type { GuideScreen, StepAid } from './guide.ts';
import type { HostTask } from './host-commands.ts';

export function host(task: HostTask, servers: readonly ServerName[]): readonly StepAid[] {
  return servers.map((server) => ({ kind: 'host', task, server }));
}

/** `text` must be quoted already. An empty one, which could not be quoted, is left out. */
export function shell(text: string, account: AccountId | null): readonly StepAid[] {
  return text === '' ? [] : [{ kind: 'shell', text, account }];
}

/** Such as `nats stream info ORDERS`, in the stream's domain. */
export function streamCli(call: string, stream: StreamKey, options: readonly string[] = []): readonly StepAid[] {
  const { account, name, domain } = streamPlace(stream);
  return shell(natsCommand(call, [name], [...options, ...domainOptions(domain)]), account);
}

export function consumerCli(call: string, consumer: ConsumerKey): readonly StepAid[] {
  const { stream, name } = consumerPlace(consumer);
  const place = streamPlace(stream);
  return shell(natsCommand(call, [place.name, name], domainOptions(place.domain)), place.account);
}

/** `label`: instead of the action's usual one. */
export function repair(command: Command, label?: MessageKey): readonly StepAid[] {
  return [{ kind: 'repair', command, ...(label && { label }) }];
}

export function screens(...names: readonly GuideScreen[]): readonly StepAid[] {
  return names.map((screen) => ({ kind: 'screen', screen }));
}

/** Links to the pages of what a finding is about. */
export function pages({ subjects }: Finding): readonly StepAid[] {
  return subjects.flatMap((part) =>
    part.kind === 'server' || part.kind === 'stream' || part.kind === 'consumer'
      ? [{ kind: 'page', part, name: part.name }]
      : [],
  );
}

export function subjectServers({ subjects }: Finding): readonly ServerName[] {
  return subjects.flatMap((one) => (one.kind === 'server' ? [one.server] : []));
}

export function subjectStreams({ subjects }: Finding): readonly StreamKey[] {
  return subjects.flatMap((one) => (one.kind === 'stream' ? [one.stream] : []));
}

export function subjectConsumers({ subjects }: Finding): readonly ConsumerKey[] {
  return subjects.flatMap((one) => (one.kind === 'consumer' ? [one.consumer] : []));
}

/** The servers that one of a finding's values names. */
export function namedServers({ values }: Finding, name: string): readonly ServerName[] {
  const value = values[name];
  if (typeof value === 'string') return [serverName(value)];
  return typeof value === 'object' && 'length' in value ? value.map(serverName) : [];
}
