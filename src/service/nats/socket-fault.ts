import type { ProblemCause } from '#domain/session/access/errors.ts';
import { isRecord } from '#lib/is-record.ts';
import { sanitize } from '#transport/connection-problem.ts';
import type { LinkProblem, LinkProblemCode } from '#transport/transport.ts';
import { errorCode } from '#service/state/files.ts';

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
  selfSigned: 'unknown',
  certificateUnfit: 'unknown',
  certificateName: 'unknown',
  certificateDates: 'unknown',
  clientCertificateMissing: 'badCredentials',
  clientCertificateRejected: 'badCredentials',
  credentialsNotYetValid: 'badCredentials',
  unsupportedSeed: 'badCredentials',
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
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return fault('certificateName', listedNames(error));
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID') return fault('certificateDates', error.message);
  if (code === 'DEPTH_ZERO_SELF_SIGNED_CERT') return fault('selfSigned');
  if (/^(INVALID_(CA|PURPOSE)|PATH_LENGTH_EXCEEDED|UNSPECIFIED)$/.test(code))
    return fault('certificateUnfit', error.message);
  if (/SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)|CERT_SIGNATURE_FAILURE/.test(code)) return fault('unknownCa');
  // An alert is the server's verdict on us.
  if (/alert (\w+ )?certificate|alert unknown ca/.test(error.message)) return clientCertificateFault(hasCertificate);
  if (isNotTls(error)) return fault('tlsNotOffered');
  return { code: 'unreachable', detail: sanitize(code || error.message, []) };
}

/** For an IP address, Node's own message leaves out the host names. */
function listedNames(error: Error): string {
  const names = 'cert' in error && isRecord(error.cert) ? error.cert['subjectaltname'] : null;
  return typeof names === 'string' ? names.replaceAll(/DNS:|IP Address:/g, '') : 'it has no subject alternative names';
}
