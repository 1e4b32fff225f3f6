// @ts-check
import { ensureAlertmanager } from '../alertmanager/ensure.mjs';
import { ensureNatsCli } from '../nats-cli/ensure.mjs';
import { newestLine } from '../nats-server/lines.mjs';
import { prepareLines } from '../nats-server/tested-lines.mjs';
import { demoBuild, ensureBuild, productionBuild, serviceBuild } from '../setup/build.mjs';
import { ensureChromium } from '../setup/chromium.mjs';
import { ensureFromConda, ensureNodeFromConda } from '../setup/conda.mjs';
import { ensureKeycloak } from '../setup/keycloak.mjs';
import { ensureOtherBrowsers } from '../setup/other-browsers.mjs';
import { install, mayInstall, onPath } from '../setup/programs.mjs';
import { ensureStreamingServer } from '../streaming/ensure.mjs';

/** @typedef {keyof typeof providers} Need */

/** Each obtains something, and resolves with the environment variables that lead the tests to it. */
const providers = {
  'newest server': () => prepareLines([newestLine]),
  'newest server and 2.10': () => prepareLines([newestLine, '2.10']),
  'every server': () => prepareLines(),
  'streaming server': () => ensureStreamingServer({ say: console.log }).then(() => ({})),
  'nats CLI': async () => ({ NATS_CLI: (await ensureNatsCli()).path }),
  Alertmanager: async () => ({ ALERTMANAGER: await ensureAlertmanager() }),
  Prometheus: () => ensureFromConda('prometheus'),
  'oauth2-proxy': () => ensureFromConda('oauth2-proxy'),
  Keycloak: ensureKeycloak,
  'lines of Node': async () => {
    const folders = [];
    for (const line of ['20.19', '22', '24', '26']) folders.push([line, await ensureNodeFromConda(line)]);
    return { NODE_LINES: JSON.stringify(folders) };
  },
  Kubernetes: () => ensureFromConda('helm', 'kubectl', 'kube-apiserver', 'etcd'),
  'container tools': async () => {
    const isMissing = () => ['buildah', 'runc', 'ip'].some((name) => onPath([name]) === undefined);
    if (isMissing() && mayInstall()) await install(['buildah', 'runc', 'iproute2']);
    if (isMissing() || process.getuid?.() !== 0) throw new Error('Run it as root on Linux, with buildah, runc and ip.');
    return ensureFromConda('helm', 'docker-compose');
  },
  'other browsers': ensureOtherBrowsers,
  service: () => ensureBuild(serviceBuild).then(() => ({})),
  browser: async () => {
    for (const build of [demoBuild, productionBuild, serviceBuild]) await ensureBuild(build);
    return { CHROMIUM_PATH: await ensureChromium() };
  },
};

/** @type {Map<Need, Promise<Record<string, string | undefined>>>} */
const provided = new Map();

/**
 * Obtains each thing once, however many parts need it.
 * @param {readonly Need[]} needs
 * @returns {Promise<Record<string, string | undefined>>} environment variables; rejects if anything cannot be had
 */
export async function provide(needs) {
  const env = {};
  for (const need of needs) {
    if (!provided.has(need)) provided.set(need, providers[need]());
    Object.assign(env, await provided.get(need));
  }
  return env;
}
