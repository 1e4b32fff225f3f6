import { createSecureContext } from 'node:tls';
import { err, ok, type Result } from '#lib/result.ts';
import { watch, type Watched } from '#service/access/watched.ts';
import type { StartFailure } from '#service/failure.ts';
import { readChain, readKey } from '#service/nats/tls-files.ts';
import { errorCode } from '#service/state/files.ts';
import type { Terminal } from '#service/terminal.ts';

/** The service's own certificate with its chain, and its key, as PEM. */
export interface Certificate {
  readonly cert: string;
  readonly key: string | Buffer;
}

export function watchCertificate(
  certPath: string,
  keyPath: string,
  terminal: Pick<Terminal, 'warn'>,
): Result<Watched<Certificate>, StartFailure> {
  // During a rotation, one file is replaced before the other.
  const meanwhile = 'The service keeps using the earlier certificate.';
  return watch({ paths: [certPath, keyPath], read: () => readCertificate(certPath, keyPath), meanwhile }, terminal);
}

function readCertificate(certPath: string, keyPath: string): Result<Certificate, StartFailure> {
  const chain = readChain(certPath, 'certificate');
  if (!chain.ok) return chain;
  const key = readKey(keyPath);
  if (!key.ok) return key;
  if (!chain.value[0].checkPrivateKey(key.value))
    return err({
      problem: `The key ${keyPath} does not belong to the certificate ${certPath}.`,
      next: "Use the key that the certificate was issued for. In a chain, the service's certificate must come first.",
    });
  const certificate = { cert: chain.value.join(''), key: key.value.export({ type: 'pkcs8', format: 'pem' }) };
  try {
    createSecureContext(certificate);
    return ok(certificate);
  } catch (error) {
    return err({
      problem: `The certificate ${certPath} cannot be used for TLS (${errorCode(error)}).`,
      next: 'Issue a new one, with an ECDSA key or an RSA key of at least 2048 bits.',
    });
  }
}
