/** Certificates for tests. Unlike the rest of this folder, it needs the packages to be installed. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { generate } from 'selfsigned';
import type { Certificate } from './config.ts';

export interface Certificates {
  caFile: string;
  server: Certificate;
  client: Certificate;
  /**
   * Issues a certificate for servers and clients alike, and replaces any of the same name.
   * @param validity a year from now by default
   */
  issue: (name: string, validity?: { notBeforeDate?: Date; notAfterDate?: Date }) => Promise<Certificate>;
}

/**
 * Creates a CA, and with it certificates for the servers and for a client.
 * @param dir for the PEM files; one for each CA
 * @param hosts that the servers' certificate is valid for
 */
export async function makeCertificates(
  dir: string,
  hosts: readonly string[] = ['127.0.0.1', 'localhost'],
): Promise<Certificates> {
  mkdirSync(dir, { recursive: true });
  const ca = await generate([{ name: 'commonName', value: 'Test CA' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    extensions: [
      { name: 'basicConstraints', cA: true },
      { name: 'keyUsage', keyCertSign: true },
    ],
  });
  const caFile = join(dir, 'ca.pem');
  writeFileSync(caFile, ca.cert);

  const issue: Certificates['issue'] = async (name, validity = {}) => {
    const issued = await generate([{ name: 'commonName', value: name }], {
      ...validity,
      keyType: 'ec',
      algorithm: 'sha256',
      ca: { key: ca.private, cert: ca.cert },
      extensions: [
        { name: 'extKeyUsage', serverAuth: true, clientAuth: true },
        {
          name: 'subjectAltName',
          altNames: hosts.map((host) => (isIP(host) === 0 ? { type: 2, value: host } : { type: 7, ip: host })),
        },
      ],
    });
    const files = { certFile: join(dir, `${name}.pem`), keyFile: join(dir, `${name}.key`) };
    writeFileSync(files.certFile, issued.cert);
    writeFileSync(files.keyFile, issued.private, { mode: 0o600 });
    return files;
  };

  return { caFile, server: await issue('server'), client: await issue('client'), issue };
}
