import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { err, ok, type Result } from '#lib/result.ts';
import { decodeText } from '#lib/unicode-text.ts';
import { notUnicode, type StartFailure } from '#service/failure.ts';
import { errorCode } from '#service/state/files.ts';
import type { ContextFields } from './contexts.ts';
import { expandPath, readSmallFile } from './small-file.ts';
import { lacksByteOrderMark, pemCertificates, systemCas } from './system-cas.ts';

export interface TlsFiles {
  /** Whether a CA or a client certificate is named. */
  readonly isNamed: boolean;
  /** A function, because the system's CAs take a moment to load and plain connections need none. */
  readonly secureContext: () => SecureContext;
  /** The client's own. */
  readonly certificate: X509Certificate | null;
}

type Chain = readonly [X509Certificate, ...X509Certificate[]];

/** Reads the CA, the client certificate and its key, each as PEM or DER. */
export function readTlsFiles(fields: ContextFields, env: NodeJS.ProcessEnv): Result<TlsFiles, StartFailure> {
  const [caPath, certPath, keyPath] = [fields.ca, fields.cert, fields.key].map((path) => expandPath(path, env));
  if (!caPath && !certPath && !keyPath)
    return ok({ isNamed: false, secureContext: () => systemContext(env), certificate: null });
  if ([fields.ca, fields.cert, fields.key].some((value) => /-----BEGIN|^(data:|(env|op|nsc):\/\/)/i.test(value))) {
    return err({
      problem: 'The CA, certificate or key is not the path of a file.',
      next: 'Save it in a file, and name that.',
    });
  }
  const ca = caPath ? readChain(caPath, 'CA file') : ok(null);
  if (!ca.ok) return ca;
  const own = certPath || keyPath ? readOwn(certPath, keyPath) : ok(null);
  if (!own.ok) return own;
  try {
    const client = { cert: own.value?.chain.join(''), key: own.value?.key.export({ type: 'pkcs8', format: 'pem' }) };
    // Made even without a CA, because it shows whether the client certificate can be used.
    const named = trusting(ca.value?.map(String) ?? [], client);
    const secureContext = () => (ca.value === null ? trusting(systemCas(env), client) : named);
    return ok({ isNamed: true, secureContext, certificate: own.value?.chain[0] ?? null });
  } catch (error) {
    return err({
      problem: `The client certificate ${certPath} cannot be used for TLS (${errorCode(error)}).`,
      next: 'Issue a new one, with an ECDSA key or an RSA key of at least 2048 bits.',
    });
  }
}

/** As in the `nats` CLI, a chain may end at any of these certificates, also one that is not a root. */
function trusting(ca: string[], client: Pick<SecureContextOptions, 'cert' | 'key'> = {}): SecureContext {
  return createSecureContext({ ...client, ca, allowPartialTrustChain: true });
}

const systemContexts = new WeakMap<NodeJS.ProcessEnv, SecureContext>();

function systemContext(env: NodeJS.ProcessEnv): SecureContext {
  return systemContexts.getOrInsertComputed(env, () => trusting(systemCas(env)));
}

function readOwn(
  certPath = '',
  keyPath = '',
): Result<{ readonly chain: Chain; readonly key: KeyObject }, StartFailure> {
  if (certPath === '' || keyPath === '') {
    return err({
      problem:
        certPath === ''
          ? 'A key is given without its client certificate.'
          : 'A client certificate is given without its key.',
      next: 'Give both --tlscert and --tlskey (cert and key in a context). They may name the same file.',
    });
  }
  const chain = readChain(certPath, 'client certificate');
  if (!chain.ok) return chain;
  const key = readKey(keyPath);
  if (!key.ok) return key;
  if (chain.value[0].checkPrivateKey(key.value)) return ok({ chain: chain.value, key: key.value });
  return err({
    problem: `The key ${keyPath} does not belong to the client certificate ${certPath}.`,
    next: 'Use the key that the certificate was issued for. In a chain, the client certificate must come first.',
  });
}

export function readChain(path: string, what: string): Result<Chain, StartFailure> {
  const file = readSmallFile(path, what);
  if (!file.ok) return file;
  const [first = file.value, ...others] = pemCertificates(file.value);
  try {
    return ok([new X509Certificate(first), ...others.map((block) => new X509Certificate(block))]);
  } catch {
    if (lacksByteOrderMark(file.value)) return err(notUnicode(`The ${what} ${path}`));
    return err({
      problem: `The ${what} ${path} contains no readable certificate.`,
      next: 'Use a file that starts with -----BEGIN CERTIFICATE-----. Convert a .p12 or .pfx file with "openssl pkcs12".',
    });
  }
}

export function readKey(path: string): Result<KeyObject, StartFailure> {
  const file = readSmallFile(path, 'key file');
  if (!file.ok) return file;
  const text = decodeText(file.value);
  if (/BEGIN ENCRYPTED|4,ENCRYPTED/.test(text)) {
    return err({
      problem: `The key file ${path} is encrypted, and Conclave cannot ask for its passphrase.`,
      next: `Write a decrypted copy that only you can read: openssl pkey -in ${path} -out client.key`,
    });
  }
  const asDer = (['pkcs8', 'pkcs1', 'sec1'] as const).map(
    (type) => ({ key: file.value, format: 'der', type }) as const,
  );
  for (const form of [text, ...asDer]) {
    try {
      return ok(createPrivateKey(form));
    } catch {
      // It may be in the next form.
    }
  }
  if (lacksByteOrderMark(file.value)) return err(notUnicode(`The key file ${path}`));
  return err({
    problem: `The key file ${path} contains no readable private key.`,
    next: 'Use the file with the line -----BEGIN PRIVATE KEY-----, not the certificate.',
  });
}
