import { X509Certificate } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import tls from 'node:tls';
import { err, ok, type Result } from '#lib/result.ts';
import { decodeText } from '#lib/unicode-text.ts';
import { notUnicode, type StartFailure } from '#service/failure.ts';
import { readSmallFile } from './small-file.ts';

/** Where systems keep their CAs. As for the `nats` CLI, the first bundle counts, and every folder. */
const bundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
const folders = ['/etc/ssl/certs', '/etc/pki/tls/certs'];

/** What is trusted if no CA is named: the CAs of the system and of Node. The two `SSL_CERT_…` together replace both. */
export function systemCas(env: NodeJS.ProcessEnv): string[] {
  const { SSL_CERT_FILE: bundle, SSL_CERT_DIR: folderList, NODE_EXTRA_CA_CERTS: extra } = env;
  const paths = [
    bundle || bundles.find((path) => existsSync(path)),
    ...(folderList ? folderList.split(delimiter) : folders).flatMap(filesIn),
    extra,
  ];
  const inFiles = paths.flatMap((path) => {
    const file = path ? readSmallFile(path, 'CA file') : null;
    return file?.ok ? pemCertificates(file.value) : [];
  });
  return [...new Set([...inFiles, ...(bundle && folderList ? [] : nodeCas())])];
}

export function readCas(path: string): Result<readonly string[], StartFailure> {
  const file = readSmallFile(path, 'CA file');
  if (!file.ok) return file;
  const certificates = pemCertificates(file.value);
  if (certificates.length > 0) return ok(certificates);
  if (lacksByteOrderMark(file.value)) return err(notUnicode(`The CA file ${path}`));
  return err({
    problem: `The CA file ${path} holds no certificate in PEM format.`,
    next: 'Convert a binary one with "openssl x509 -inform der -in FILE".',
  });
}

export function pemCertificates(bytes: Uint8Array): readonly string[] {
  return decodeText(bytes).match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];
}

/** Whether this is PEM in UTF-16 that does not say so. A NUL alone proves nothing, because DER has them too. */
export function lacksByteOrderMark(bytes: Uint8Array): boolean {
  return decodeText(bytes).includes('-----BEGIN'.split('').join('\0'));
}

function nodeCas(): readonly string[] {
  // On Linux, Node reads the same files as above, and prints a line into the log if their folder is missing.
  const ofSystem = process.platform === 'linux' ? [] : tls.getCACertificates('system');
  // These stores also hold intermediates that are merely known, which must not end a chain.
  return [...tls.getCACertificates('default'), ...ofSystem].filter(isRoot);
}

function isRoot(pem: string): boolean {
  const { subject, issuer } = new X509Certificate(pem);
  return subject === issuer;
}

function filesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).map((name) => join(folder, name));
  } catch {
    return [];
  }
}
