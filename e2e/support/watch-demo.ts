import '#testing/engine/websocket.ts';
import { expect } from '@playwright/test';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { readConfig } from '#domain/session/installation/config.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { addressAfter, demoCredentials } from '#e2e/support/demo.ts';

/** Connects an engine to a running demo with the credentials and the thresholds that the demo gives its page. */
export async function watchDemo(output: string) {
  const { origin } = new URL(addressAfter('Conclave is ready', output));
  const { urls, logins } = await demoCredentials(output);
  const { config } = readConfig(new Uint8Array(await (await fetch(`${origin}/config.json`)).arrayBuffer()));
  const engine = startTestPage();
  const connected = await engine.call('connect', {
    urls,
    credentials: { kind: 'password', ...logins.admin },
    inboxPrefix: null,
    accountPrefix: config.accountPrefix,
    thresholds: config.thresholds,
  });
  expect(connected).toMatchObject({ ok: true });
  const incidents = engine.watch('incidents');
  await incidents.until(() => true, 'the rules');
  return { engine, incidents };
}

export const isProblem = ({ severity, phase }: Incident) => severity !== 'advice' && phase !== 'resolved';
