import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { startGuardian } from '#scripts/cluster/guardian.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { identify } from '#scripts/cluster/process.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureAlertmanager } from './ensure.ts';

export interface Alert {
  labels: Record<string, string>;
  startsAt: string;
  endsAt: string;
}

export interface Alertmanager {
  url: string;
  /** Those that are firing. */
  alerts: () => Promise<Alert[]>;
  restart: () => Promise<void>;
  dispose: () => Promise<void>;
}

/**
 * Starts an Alertmanager on loopback, without clustering.
 * @param folder for its configuration and data
 * @param pager the URL that it notifies
 */
export async function startAlertmanager(folder: string, pager: string): Promise<Alertmanager> {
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

  const alerts = async () => (await (await fetch(url)).json()) as Alert[];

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
