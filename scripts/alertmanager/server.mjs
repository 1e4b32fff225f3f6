// @ts-check
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { startGuardian } from '../cluster/guardian.mjs';
import { choosePort, releasePort } from '../cluster/ports.mjs';
import { identify } from '../cluster/process.mjs';
import { waitFor } from '../cluster/wait.mjs';
import { ensureAlertmanager } from './ensure.mjs';

/** @typedef {{ labels: Record<string, string>, startsAt: string, endsAt: string }} Alert */

/**
 * Starts an Alertmanager on loopback, without clustering.
 * @param {string} folder for its configuration and data
 * @param {string} pager the URL that it notifies
 */
export async function startAlertmanager(folder, pager) {
  const binary = await ensureAlertmanager();
  const port = await choosePort();
  const url = `http://127.0.0.1:${port}/api/v2/alerts`;
  const config = {
    route: { receiver: 'pager', group_by: ['incident'], group_wait: '0s', group_interval: '1s' },
    receivers: [{ name: 'pager', webhook_configs: [{ url: pager }] }],
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/alertmanager.yml`, JSON.stringify(config));
  const guardian = startGuardian(folder, 'keep');

  /** Those that are firing. */
  const alerts = async () => /** @type {Alert[]} */ (await (await fetch(url)).json());

  /** Resolves with what stops it. */
  async function launch() {
    const args = [`--web.listen-address=127.0.0.1:${port}`, '--cluster.listen-address='];
    const child = spawn(binary, [...args, '--config.file=alertmanager.yml', '--storage.path=data'], {
      cwd: folder,
      stdio: 'ignore',
    });
    const exited = new Promise((resolve) => child.once('close', resolve));
    if (child.pid !== undefined) guardian.watch([identify(child.pid)]);
    await waitFor(() => alerts().catch(() => undefined), { what: 'Alertmanager responds' });
    return async () => {
      child.kill();
      await exited;
    };
  }

  let stop = await launch();
  return {
    url,
    alerts,
    async restart() {
      await stop();
      stop = await launch();
    },
    async dispose() {
      await stop();
      await guardian.end();
      releasePort(port);
    },
  };
}
