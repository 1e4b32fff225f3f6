import {
  isAccountLimit,
  type ConnectProblem,
  type ConnectProblemCode,
  type ProblemCause,
} from '#domain/session/access/errors.ts';
import { claimsOf } from '#domain/session/access/user-keys.ts';
import type { StartFailure } from '#service/failure.ts';
import { explainRejection } from './explain-rejection.ts';
import { unsupportedSeed } from './sign-in.ts';
import type { NatsTarget } from './target.ts';
import { thisClock, utcTime } from './validity.ts';

interface Facts {
  readonly url: string;
  /** In parentheses after a space, or empty. */
  readonly detail: string;
  readonly target: NatsTarget;
}

/** Says in the terminal why the first connection failed, and what to do. */
export function explainProblem({ code, cause, url, detail }: ConnectProblem, target: NatsTarget): StartFailure {
  const facts = { url: url ?? target.signIn.urls.join(', '), detail: detail === null ? '' : ` (${detail})`, target };
  return explanations[cause ?? code](facts);
}

const clientCertificateFlags = '--tlscert FILE and --tlskey FILE (cert and key in a context)';

const unexpected = ({ url, detail }: Facts) => ({
  problem: `The connection to ${url} failed${detail}.`,
  next: 'Look into the log of the server, and check whether "nats account info" works with the same settings.',
});

const explanations: Readonly<Record<ConnectProblemCode | ProblemCause, (facts: Facts) => StartFailure>> = {
  invalidUrl: ({ url }) => ({
    problem: `${url} is not the address of a NATS server.`,
    next: 'Write it like nats://HOST:4222, or with tls://, ws:// or wss://.',
  }),
  unreachable: ({ url, detail }) => ({
    problem: `${url} cannot be reached${detail}.`,
    next: 'Check the network, and that any tunnel or proxy in between leads to a running server.',
  }),
  portClosed: ({ url, target: { howToName } }) =>
    howToName === null
      ? {
          problem: `Nothing listens at ${url}: the connection was refused.`,
          next: 'Check that the server is running, and that this is its client port (4222 by default).',
        }
      : { problem: `No nats context is selected, and nothing listens at ${url}.`, next: howToName },
  unknownHost: ({ url }) => ({
    problem: `The host name of ${url} is unknown.`,
    next: 'Check its spelling, and whether it resolves only inside a VPN or a Kubernetes cluster.',
  }),
  timedOut: ({ url }) => ({
    problem: `${url} did not respond in time.`,
    next: 'Check the host and the port, any firewall or VPN in between, and that the server is not frozen.',
  }),
  notClientPort: ({ url, detail }) => ({
    problem: `${url} is not a port for NATS clients${detail}.`,
    next: 'Use nats:// with the client port (4222 by default), or ws:// or wss:// with the port of the websocket block.',
  }),
  tlsNotOffered: ({ url }) => ({
    problem: `${url} does not offer TLS, so no credentials were sent.`,
    next: 'Enable TLS on the server. To connect unencrypted, use nats:// or ws:// without a CA or a client certificate.',
  }),
  handshakeFirst: ({ url }) => ({
    problem: `${url} expects the TLS handshake first.`,
    next: 'Add --tlsfirst (tls_first in a context). If this is the port of the websocket block, use wss:// instead.',
  }),
  handshakeNotFirst: ({ url }) => ({
    problem: `${url} does not accept the TLS handshake first.`,
    next: 'Leave out --tlsfirst (tls_first in a context), or set handshake_first in the tls block of the server.',
  }),
  unknownCa: ({ url }) => ({
    problem: `The certificate of ${url} was issued by a CA that is not trusted.`,
    next: 'Name that CA with --tlsca FILE (ca in a context). Only this file then counts, so include any intermediate CA that the server does not send.',
  }),
  selfSigned: ({ url }) => ({
    problem: `The certificate of ${url} is self-signed, or has the same subject as its CA, which Node.js takes for self-signed.`,
    next: "Name the server's own certificate (its cert_file) with --tlsca FILE (ca in a context), or issue one whose subject differs from its CA's.",
  }),
  certificateUnfit: ({ url, detail }) => ({
    problem: `The certificate of ${url} is not valid for a server${detail}.`,
    next: 'Issue one that allows server authentication, from a CA that may issue it.',
  }),
  certificateName: ({ url, detail }) => ({
    problem: `The certificate of ${url} is for another name${detail}.`,
    next: 'Connect by a name that the certificate lists, or issue one that includes this name. For a forwarded port, point a listed name to it in the hosts file.',
  }),
  certificateDates: ({ url, detail }) => ({
    problem: `The certificate of ${url} is not valid at this time${detail}.`,
    next: `${thisClock()} If that is right, renew the certificate of the server or of its CA.`,
  }),
  clientCertificateMissing: ({ url }) => ({
    problem: `${url} requires a client certificate.`,
    next: `Name one with ${clientCertificateFlags}.`,
  }),
  clientCertificateRejected: ({ url, target }) => {
    const access = target.read();
    const certificate = access.ok ? access.value.tls.certificate : null;
    const dates = certificate ? ` It is valid from ${certificate.validFrom} to ${certificate.validTo}.` : '';
    return {
      problem: `${url} rejected the client certificate.`,
      next: `Use one that is valid now, allows client authentication and is from the CA in the server's ca_file.${dates}`,
    };
  },
  fileUnusable: ({ detail, target }) => {
    const access = target.read();
    return access.ok ? { problem: `A file changed while it was read${detail}.`, next: 'Try again.' } : access.error;
  },
  wrongPassword: ({ url, target }) => {
    const access = target.read();
    return explainRejection(url, (access.ok ? access.value : target.signIn).credentials);
  },
  unsupportedSeed: () => unsupportedSeed('The credentials setting'),
  badCredentials: () => ({
    problem: 'The seed or the JWT in the credentials is damaged.',
    next: 'Copy the file again, exactly as nsc or nk wrote it.',
  }),
  expiredCredentials: ({ target }) => {
    const expires = claimsOf(target.signIn.credentials)?.expires ?? null;
    return {
      problem: expires === null ? 'The credentials have expired.' : `The credentials expired at ${utcTime(expires)}.`,
      next: 'Issue new ones: "nsc edit user --account ACCOUNT --name USER --expiry 30d", then "nsc generate creds" with the same account and name.',
    };
  },
  credentialsNotYetValid: ({ detail }) => ({
    problem: `The start of the credentials' validity is still in the future${detail}.`,
    next: `${thisClock()} Wait until then, or correct the clock of the machine that issued them and issue new ones.`,
  }),
  notSystemAccount: ({ detail }) => ({
    problem: `JetStream is not available to this user${detail}.`,
    next: 'Use a context with which "nats stream ls" works. Check that the server runs with -js, that the account has JetStream, and the domain.',
  }),
  listDenied: ({ detail }) => ({
    problem: `This user may not list streams${detail}.`,
    next: 'Allow it to publish to $JS.API.>, or use a context with which "nats stream ls" works.',
  }),
  permissionsMissing: ({ detail, target }) => ({
    problem: `This user lacks permissions that Conclave needs${detail}.`,
    next: `Allow it to publish to $SYS.REQ.> and to subscribe to ${target.signIn.inboxPrefix ?? '_INBOX'}.>, $SYS.SERVER.> and $JS.EVENT.ADVISORY.>`,
  }),
  inboxRefused: ({ target }) => ({
    problem: `This user may not receive replies under ${target.signIn.inboxPrefix ?? '_INBOX'}.`,
    next: 'Take the prefix from its subscribe permissions: for _INBOX_ada.> add --inbox-prefix _INBOX_ada (inbox_prefix in a context).',
  }),
  jetstreamDisabled: () => ({
    problem: 'No server of this cluster has JetStream enabled.',
    next: 'Add "jetstream { store_dir: /var/lib/nats }" to the configuration of the servers, and restart them.',
  }),
  unreadable: ({ detail }) => ({
    problem: `The responses of the servers are in a format that Conclave does not know${detail}.`,
    next: 'Update Conclave. If that does not help, report this message with the version of the servers.',
  }),
  connectionLimit: ({ url, detail }) => ({
    problem: `${url} has reached the connection limit of the server or the account.`,
    next: isAccountLimit(detail)
      ? 'Close other connections of the account, or raise its limit of connections.'
      : 'Close other connections, or raise max_connections.',
  }),
  noReply: ({ url }) => ({
    problem: `${url} accepted the connection, but requests get no response.`,
    next: 'If the servers are busy or still starting, try again. Otherwise look for permissions violations in the log of the server, and check that any auth callout is running.',
  }),
  unknown: unexpected,
  // These three occur only in a browser.
  mixedContent: unexpected,
  blockedByPolicy: unexpected,
  engineLost: unexpected,
};
