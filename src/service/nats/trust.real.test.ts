import { dirname, join } from 'node:path';
import { generate } from 'selfsigned';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { dialFailure, dialTarget, natsHome, valueOf } from '#testing/nats-home.ts';
import { resolveTarget } from './target.ts';

const { path: binary } = await ensureNatsServer({ line: newestLine });

type Issued = Awaited<ReturnType<typeof generate>>;

const issue = (name: string, by: Issued | null, options: Parameters<typeof generate>[1]) =>
  generate([{ name: 'commonName', value: name }], {
    keyType: 'ec',
    algorithm: 'sha256',
    ...(by && { ca: { key: by.private, cert: by.cert } }),
    ...options,
  });
const newCa = (name: string, by: Issued | null, dates = {}) =>
  issue(name, by, { ...dates, extensions: [{ name: 'basicConstraints', cA: true }] });
const newLeaf = (name: string, by: Issued, serverAuth = true) =>
  issue(name, by, {
    extensions: [
      { name: 'extKeyUsage', serverAuth, clientAuth: true },
      { name: 'subjectAltName', altNames: ['localhost', 'nats.example'].map((value) => ({ type: 2, value })) },
    ],
  });

const root = await newCa('Root', null);
const issuing = await newCa('Issuing', root);
const leaf = await newLeaf('server', issuing);
const untrusted = 'CA that is not trusted';

/** A server that presents this chain. */
async function serve(own: Issued, ...issuers: Issued[]) {
  const home = natsHome();
  let files = 0;
  const file = (...all: Issued[]) => home.write(`${files++}/cert.pem`, all.map(({ cert }) => cert).join('\n'));
  const server = { certFile: file(own, ...issuers), keyFile: home.write('key.pem', own.private) };
  const clientTls = { certificates: { caFile: '', server, client: server } };
  const cluster = await startCluster({ binary, topology: 'single', names: ['n1'], websocket: false, clientTls });
  onTestFinished(() => cluster.dispose());
  const port = cluster.server('n1').clientPort;
  const target = (fields: object, variables = {}) => {
    home.context('prod', { url: `localhost:${port}`, ...cluster.logins.admin, ...fields });
    return valueOf(resolveTarget({ context: 'prod' }, { ...home.env, ...variables }));
  };
  const connects = async (fields: object, variables = {}) => valueOf(await dialTarget(target(fields, variables)));
  const refusal = (fields: object, variables = {}) => dialFailure(target(fields, variables));
  return { home, server, byAddress: `127.0.0.1:${port}`, file, target, connects, refusal };
}

it('trusts each certificate in the CA file, and nothing beside it', async () => {
  const { file, connects, refusal, byAddress } = await serve(leaf, issuing, root);
  for (const named of [root, issuing, leaf]) await connects({ ca: file(named) });
  const siblings = [await newCa('Sibling', root), await newLeaf('other', issuing)];
  const namesakes = [await newCa('Root', null), await newCa('Issuing', root), await newLeaf('server', issuing)];
  for (const named of [...siblings, ...namesakes]) expect(await refusal({ ca: file(named) })).toContain(untrusted);
  for (const named of [issuing, leaf])
    expect(await refusal({ ca: file(named), url: byAddress })).toContain('another name (localhost, nats.example)');
});

it('trusts the system’s store unless a CA is named', async () => {
  const { home, server, file, target, connects, refusal, byAddress } = await serve(leaf, issuing);
  const [SSL_CERT_FILE, NODE_EXTRA_CA_CERTS] = [file(root), file(root)];
  const SSL_CERT_DIR = `${join(home.dir, 'missing')}:${dirname(file(issuing))}`;
  await connects({}, { SSL_CERT_FILE });
  await connects({}, { SSL_CERT_DIR });
  await connects({ cert: server.certFile, key: server.keyFile }, { SSL_CERT_FILE });
  valueOf(await dialTarget(target({}, { NODE_EXTRA_CA_CERTS })));
  const ca = file(await newCa('Sibling', root));
  expect(await refusal({ ca }, { SSL_CERT_FILE, SSL_CERT_DIR, NODE_EXTRA_CA_CERTS })).toContain(untrusted);
  expect(await refusal({})).toContain(untrusted);
  expect(await refusal({ url: byAddress }, { SSL_CERT_FILE })).toContain('another name');
});

it('refuses a named CA that has expired', async () => {
  const old = await newCa('Old', root, { notBeforeDate: new Date('2020-01-01'), notAfterDate: new Date('2020-02-01') });
  const { file, refusal } = await serve(await newLeaf('server', old), old);
  expect(await refusal({ ca: file(old) })).toContain('not valid at this time');
});

it.each([
  ['was issued by a server', leaf, true],
  ['is for clients only', issuing, false],
])('refuses a certificate that %s', async (_, issuer, serverAuth) => {
  const { file, refusal } = await serve(await newLeaf('other', issuer, serverAuth), issuer);
  expect(await refusal({ ca: file(issuer) })).toContain('is not valid for a server');
});

it('names the way out if a certificate has the subject of its CA', async () => {
  const namesake = await newLeaf('Root', root);
  const { file, target, connects } = await serve(namesake);
  expect(await dialFailure(target({ ca: file(root) }))).toMatch(/same subject as its CA.*server's own certificate/);
  await connects({ ca: file(namesake) });
  await connects({ ca: file(root, await newLeaf('Root', root), namesake) });
});
