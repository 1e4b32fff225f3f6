import type { ProblemCause } from '../../domain/session/access/errors';
import { sanitize } from '../../transport/connection-problem';
import type { LinkProblem, LinkProblemCode } from '../../transport/transport';
import { errorCode } from '../state/files';

/** Why a socket failed, below the NATS protocol. */
export type SocketFault = Omit<LinkProblem, 'url'>;

/** The code decides what the transport does: those of credentials lead to the state `refused`. */
const codes: Readonly<Record<ProblemCause, LinkProblemCode>> = {
  portClosed: 'unreachable',
  unknownHost: 'unreachable',
  timedOut: 'unreachable',
  notClientPort: 'unknown',
  tlsNotOffered: 'unknown',
  handshakeFirst: 'unknown',
  handshakeNotFirst: 'unknown',
  unknownCa: 'unknown',
  certificateName: 'unknown',
  certificateDates: 'unknown',
  clientCertificateMissing: 'badCredentials',
  clientCertificateRejected: 'badCredentials',
  credentialsNotYetValid: 'badCredentials',
  fileUnusable: 'badCredentials',
};

export function fault(cause: ProblemCause, detail: string | null = null): SocketFault {
  return { code: codes[cause], cause, detail: detail === null ? null : sanitize(detail, []) };
}

export function clientCertificateFault(hasCertificate: boolean): SocketFault {
  return fault(hasCertificate ? 'clientCertificateRejected' : 'clientCertificateMissing');
}

/** Whether the other side answered a TLS handshake with something else. */
export function isNotTls(error: Error): boolean {
  return /wrong version number|packet length too long|record layer failure/.test(error.message);
}

/** Classifies an error of `node:net` or `node:tls`. */
export function faultOf(error: Error, hasCertificate: boolean): SocketFault {
  const code = errorCode(error);
  if (code === 'ECONNREFUSED') return fault('portClosed');
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return fault('unknownHost');
  if (code === 'ETIMEDOUT') return fault('timedOut');
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return fault('certificateName', error.message.replace(/^.*?altnames: /, ''));
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID') return fault('certificateDates', error.message);
  if (/SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)|CERT_SIGNATURE_FAILURE/.test(code)) return fault('unknownCa');
  // An alert is the server's verdict on us.
  if (/alert (\w+ )?certificate|alert unknown ca/.test(error.message)) return clientCertificateFault(hasCertificate);
  if (isNotTls(error)) return fault('tlsNotOffered');
  return { code: 'unreachable', detail: sanitize(code || error.message, []) };
}
