import '#testing/engine/websocket.ts';
import { expect } from '@playwright/test';
import type { Login } from '#scripts/cluster/accounts.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { readConfig } from '#domain/session/installation/config.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { addressAfter } from '#e2e/support/demo.ts';

/** Connects an engine to a running demo with the credentials and the thresholds that the demo gives its page. */
export async function watchDemo(output: string) {
  const { origin, hash } = new URL(addressAfter('Conclave is ready', output));
  const reply = await fetch(`${origin}/demo/credentials`, {
    method: 'POST',
    headers: { Origin: origin, 'Content-Type': 'application/json' },
    body: JSON.stringify({ code: hash.replace('#demo=', '') }),
  });
  const { urls, logins } = (await reply.json()) as { urls: string[]; logins: { admin: Login } };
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
