/** The chart against a real API server, which validates and stores objects but runs no pods. */
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { ensureFromConda } from '#scripts/setup/conda.ts';
import { readCommandLine } from '#service/command-line.ts';
import { outputOf, portForProgram, startProgram } from '#e2e/support/programs.ts';
import { stopServices } from '#e2e/support/service.ts';
import { asArguments, chart, renderPod } from './chart.ts';

const least = { nats: { release: 'bus' } };
const everything = {
  nats: { release: 'nats', namespace: 'messaging' },
  options: { 'log-format': 'json', 'metrics-series': 100_000, tlsfirst: false, 'proxy-from': ['127.0.0.1', '::1'] },
  secretFiles: {
    creds: { secret: 'sys', key: 'sys.creds' },
    'account-context': [
      { secret: 'a', key: 'a.json' },
      { secret: 'b', key: 'b.json' },
    ],
  },
  roles: ['@sre:administrator', '*:viewer'],
  ingress: {
    enabled: true,
    host: 'console.example.com',
    className: 'traefik',
    tlsSecret: 'tls',
    annotations: { a: 'b' },
  },
  networkPolicy: { from: [{ namespaceSelector: { matchLabels: { a: 'b' } } }] },
  serviceMonitor: { enabled: true, labels: { release: 'prometheus' } },
  image: { pullSecrets: [{ name: 'registry' }] },
  env: [{ name: 'NO_PROXY', value: '.svc' }],
  podAnnotations: { a: 'b' },
  nodeSelector: { a: 'b' },
  tolerations: [{ operator: 'Exists' }],
};

/** Accepts any fields. SERVICE_MONITOR_CRD can name the file of the Prometheus Operator instead. */
const standInDefinition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'servicemonitors.monitoring.coreos.com' },
  spec: {
    group: 'monitoring.coreos.com',
    scope: 'Namespaced',
    names: { plural: 'servicemonitors', kind: 'ServiceMonitor' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
};

test.beforeAll(() => ensureFromConda('helm', 'kubectl', 'kube-apiserver', 'etcd'));
test.afterEach(stopServices);

function file(name: string, content: string): string {
  writeFileSync(test.info().outputPath(name), content, { mode: 0o600 });
  return test.info().outputPath(name);
}

/** Resolves with the argument that leads a client to it. */
async function startApiServer(): Promise<string> {
  const [store, peer, port] = [
    `http://127.0.0.1:${await portForProgram()}`,
    await portForProgram(),
    await portForProgram(),
  ];
  const { caFile, server } = await makeCertificates(test.info().outputPath('tls'));
  const token = randomUUID();
  startProgram('etcd', [
    `--data-dir=${test.info().outputPath('etcd')}`,
    `--listen-client-urls=${store}`,
    `--advertise-client-urls=${store}`,
    `--listen-peer-urls=http://127.0.0.1:${peer}`,
  ]);
  startProgram('kube-apiserver', [
    `--etcd-servers=${store}`,
    '--bind-address=127.0.0.1',
    '--advertise-address=127.0.0.1',
    '--endpoint-reconciler-type=none',
    `--secure-port=${port}`,
    `--tls-cert-file=${server.certFile}`,
    `--tls-private-key-file=${server.keyFile}`,
    `--token-auth-file=${file('tokens', `${token},admin,1,system:masters\n`)}`,
    '--service-account-issuer=https://127.0.0.1',
    `--service-account-key-file=${server.certFile}`,
    `--service-account-signing-key-file=${server.keyFile}`,
  ]);
  const config = {
    'current-context': 'own',
    contexts: [{ name: 'own', context: { cluster: 'own', user: 'own' } }],
    clusters: [{ name: 'own', cluster: { server: `https://127.0.0.1:${port}`, 'certificate-authority': caFile } }],
    users: [{ name: 'own', user: { token } }],
  };
  const argument = `--kubeconfig=${file('kubeconfig', JSON.stringify(config))}`;
  await expect(() => outputOf('kubectl', argument, 'get', '--raw=/readyz')).toPass({ timeout: 120_000 });
  return argument;
}

test('passes lint and the restricted pod security standard, installs, and keeps its password in an upgrade', async () => {
  const own = await startApiServer();
  const kubectl = (...args: string[]) => outputOf('kubectl', own, ...args);
  await kubectl(
    'create',
    '--filename',
    process.env['SERVICE_MONITOR_CRD'] ?? file('crd.json', JSON.stringify(standInDefinition)),
  );
  await expect(() => kubectl('get', 'servicemonitors')).toPass();
  await kubectl('label', 'namespace', 'default', 'pod-security.kubernetes.io/warn=restricted');
  const passwords = new Set<string>();
  for (const values of [least, everything, { ...least, persistence: { enabled: false } }].map(asArguments)) {
    await outputOf('helm', 'lint', '--strict', chart, ...values);
    const rendered = file('all.yaml', await outputOf('helm', 'template', 'trial', chart, ...values));
    const accepted = await kubectl(
      'create',
      '--dry-run=server',
      '--validate=strict',
      '--warnings-as-errors',
      '--output=name',
      '--filename',
      rendered,
    );
    console.log(`Accepted: ${accepted.match(/^\w+/gm)?.join(', ')}`);
    await outputOf('helm', own, 'upgrade', '--install', 'conclave', chart, ...values);
    passwords.add(await kubectl('get', 'secret', 'conclave', '--output=jsonpath={.data.admin-password}'));
  }
  expect([...passwords].map((one) => atob(one).length)).toEqual([32]);
  await outputOf('helm', own, 'uninstall', 'conclave');
  expect(await kubectl('get', 'pvc,deployments', '--output=name')).toBe('persistentvolumeclaim/conclave');
});

test('its variables are the options that the values mean', async () => {
  const { env, files } = await renderPod(everything, { 'sys.creds': '', 'a.json': '', 'b.json': '' });
  const flags = {
    server: 'nats://nats-headless.messaging.svc:4222',
    url: 'https://console.example.com',
    'metrics-series': '100000',
    'proxy-from': ['127.0.0.1', '::1'],
    'account-context': ['/etc/conclave/account-context/a.json', '/etc/conclave/account-context/b.json'],
  };
  expect(readCommandLine([], env)).toMatchObject({ value: { flags, logFormat: 'json' } });
  expect(
    Object.values(env)
      .join(';')
      .match(/\/etc\/[^;]+/g)
      ?.sort(),
  ).toEqual(Object.keys(files).sort());
});

test('passes numbers and lists on as they were meant', async () => {
  const options = { server: ['n1', 'n2'], 'oidc-scopes': ['email', 'roles'], 'oidc-client-id': 12_345_678 };
  expect((await renderPod({ options })).env).toMatchObject({
    CONCLAVE_SERVER: 'n1,n2',
    CONCLAVE_OIDC_SCOPES: 'email,roles',
    CONCLAVE_OIDC_CLIENT_ID: '12345678',
  });
  const id = '291837465019283746';
  const render = (...args: string[]) => outputOf('helm', 'template', 'c', chart, ...asArguments(least), ...args);
  expect(await render(`--set=options.oidc-client-id=${id}`)).toContain(`value: "${id}"`);
  await expect(render('--values', file('id.yaml', `options: { oidc-client-id: ${id} }`))).rejects.toThrow(
    'Put the value of options.oidc-client-id in quotes',
  );
});

test('warns of a switch or a list where text belongs', async () => {
  const notes = (values: object) => outputOf('helm', 'install', '--dry-run=client', 'c', chart, ...asArguments(values));
  const warnings = await notes({ ...least, options: { 'js-domain': false, 'oidc-groups-claim': ['a', 'b'] } });
  expect(warnings.match(/(?<=WARNING: )\S+/g)).toEqual(['options.js-domain', 'oidc-groups-claim']);
  expect(await notes(everything)).not.toContain('WARNING');
});

test('leaves the user to OpenShift if asked to', async () => {
  const podSecurityContext = { runAsUser: null, runAsGroup: null, fsGroup: null };
  const values = file('openshift.json', JSON.stringify({ ...least, podSecurityContext }));
  expect(await outputOf('helm', 'template', 'c', chart, '--values', values)).not.toMatch(
    /"(runAsUser|runAsGroup|fsGroup)"/,
  );
});

test('says what is missing or misspelt', async () => {
  await expect(renderPod({})).rejects.toThrow('Set nats.release');
  await expect(renderPod({ ...least, ingress: { enabled: true } })).rejects.toThrow('Set ingress.host');
  for (const wrong of [{ replicas: 2 }, { options: { password: 'a' } }, { secretFiles: { creds: 'sys' } }])
    await expect(renderPod({ ...least, ...wrong })).rejects.toThrow("don't meet the specifications of the schema");
});
