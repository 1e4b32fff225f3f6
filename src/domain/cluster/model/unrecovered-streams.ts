import type { AccountId, StreamName } from '#domain/base/ids.ts';
import type { HealthError } from '#domain/replies/servers.ts';
import type { ServerModel } from './cluster-model.ts';

type StreamError = HealthError & { readonly account: AccountId; readonly stream: StreamName };

/**
 * Outside a cluster, a server's health check names each stream that has a folder and is not running.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/monitor.go#L3892
 */
export function isUnrecovered(error: HealthError): error is StreamError {
  const { account, stream, consumer, text } = error;
  return account !== null && stream !== null && consumer === null && text.endsWith('could not be recovered');
}

/** Of very many, only the first. A name that begins with a dot is the folder of a stream that is being deleted. */
export function unrecoveredOn({ health }: ServerModel): readonly StreamError[] {
  return health?.errors.filter(isUnrecovered).filter(({ stream }) => !stream.startsWith('.')) ?? [];
}
