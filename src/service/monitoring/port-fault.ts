import type { StartFailure } from '#service/failure.ts';
import { faultOf } from '#service/nats/socket-fault.ts';
import { errorCode } from '#service/state/files.ts';

const everyServer =
  'Give --monitor the address of each server, or a name that resolves to all of them, such as a headless Service.';
const rightPort = 'Use the port of "nats-server -m 8222" or http_port, followed by the http_base_path if there is one.';

/** What follows the address, and what to do. */
const explanations = {
  portClosed: ['refuses the connection', 'Check that the server is running, with "-m 8222" or http_port.'],
  unknownHost: [
    'has an unknown host name',
    'Check its spelling, and whether it resolves only inside a VPN or a Kubernetes cluster.',
  ],
  timedOut: ['does not respond in time', 'Check any firewall in between, and that the server is not frozen.'],
  unreachable: ['cannot be reached', 'Check the network, and that any tunnel leads to a running server.'],
  natsPort: ['is a port for NATS clients or servers', rightPort],
  notMonitoring: ['does not respond like the monitoring port of a NATS server', rightPort],
  redirect: ['responds with a redirect, which Conclave does not follow', everyServer],
  tooLarge: ['sends too large a response', rightPort],
  needsTls: ['expects TLS', 'Write it with https://.'],
  tlsNotOffered: ['does not offer TLS', 'Write it with http://, or use the https_port of the server.'],
  unknownCa: ['has a certificate from a CA that is not trusted', 'Name that CA with --tlsca FILE (ca in a context).'],
  certificateName: ['has a certificate for other names', 'Use a name that the certificate lists.'],
  certificateDates: ['has a certificate that is not valid now', "Renew it, or correct this machine's clock."],
  balanced: ['is balanced: different servers take turns behind it', everyServer],
  foreign: [
    'leads to a server that has no route or gateway to this cluster',
    'Leave it out if it is a leaf node or belongs to another cluster. Otherwise check the routes of that server.',
  ],
} as const;

/** Why a monitoring port is not used. */
export interface PortFault {
  readonly kind: keyof typeof explanations;
  readonly detail?: string | null;
}

export function explainFault(where: string, { kind, detail }: PortFault): StartFailure {
  const [what, next] = explanations[kind];
  return { problem: `The monitoring address ${where} ${what}${detail ? ` (${detail})` : ''}.`, next };
}

export function explainUnread(servers: readonly string[]): StartFailure {
  return {
    problem: `These servers belong to the cluster, but no monitoring port of theirs responds or was given: ${servers.join(', ')}.`,
    next: everyServer,
  };
}

/** Whether a stopped server causes this too. */
export function isOutage({ kind }: PortFault): boolean {
  return ['portClosed', 'unknownHost', 'timedOut', 'unreachable'].includes(kind);
}

export function portFaultOf(error: Error): PortFault {
  if (errorCode(error).startsWith('HPE_')) {
    const isNats = 'rawPacket' in error && String(error.rawPacket).startsWith('INFO {');
    return { kind: isNats ? 'natsPort' : 'notMonitoring' };
  }
  const { cause = '', detail } = faultOf(error, false);
  return isKind(cause) ? { kind: cause, detail } : { kind: 'unreachable', detail: detail ?? errorCode(error) };
}

function isKind(cause: string): cause is PortFault['kind'] {
  return Object.hasOwn(explanations, cause);
}
