import type { ReactNode } from 'react';
import * as v from 'valibot';
import { streamingEntry } from '#domain/session/installation/streaming-setting.ts';
import { tabStorage } from '#lib/storage.ts';
import type { WantedUser } from '#pages/connect/connect-page.tsx';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { DemoFailed, DemoOffer } from './demo-offer.tsx';
import { postToDemo } from '#state/demo/demo-post.ts';
import { connectRequest, signInToAccounts, type DemoRole } from './demo-request.ts';

const loginSchema = v.object({ user: v.string(), password: v.string(), inboxPrefix: v.optional(v.string()) });
const offerSchema = v.object({
  name: v.string(),
  urls: v.array(v.string()),
  logins: v.object({
    admin: loginSchema,
    observer: v.optional(loginSchema),
  }),
  accounts: v.optional(v.array(loginSchema), []),
  streaming: v.optional(v.array(v.object({ ...streamingEntry.entries, login: loginSchema })), []),
  hasPanel: v.optional(v.boolean(), false),
});
export type DemoCluster = v.InferOutput<typeof offerSchema>;

const codeKey = 'conclave.demo.code';
const roleKey = 'conclave.demo.role';
const roleSchema = v.fallback(v.nullable(v.picklist(['admin', 'observer'])), null);

/**
 * Exchanges the code printed by `npm start` for the demo cluster's credentials. A reloaded tab signs in again with the
 * role last chosen. Returns `null` if the page was opened without a code.
 */
export async function prepareDemo(client: EngineClient, user: WantedUser = 'system'): Promise<ReactNode> {
  addEventListener('popstate', reloadOnNewCode);
  const code = takeCode();
  if (code === null) return null;
  const cluster = await fetchDemoCredentials(code);
  if (typeof cluster === 'string') return <DemoFailed reason={cluster} />;
  if (user === 'observer' && cluster.logins.observer === undefined) return null;
  const last = v.parse(roleSchema, tabStorage.get(roleKey));
  if (last !== null) void signInAgain(client, cluster, user === 'observer' ? user : last);
  const onRole = (role: DemoRole) => {
    tabStorage.set(roleKey, role);
  };
  const hasPanel = cluster.hasPanel && user === 'system';
  const panelButton = hasPanel ? (await import('./panel/demo-button.tsx')).installDemoButton(code) : null;
  return <DemoOffer cluster={cluster} offersAdmin={user === 'system'} onRole={onRole} panelButton={panelButton} />;
}

async function signInAgain(client: EngineClient, cluster: DemoCluster, role: DemoRole) {
  const answer = await client.request('connect', connectRequest(cluster, role));
  if (answer.ok) await signInToAccounts(client, cluster, role);
}

/** Pasting the printed URL into this tab changes only the fragment, which does not reload the document. */
function reloadOnNewCode(event: PopStateEvent) {
  if (codeInAddress() === null) return;
  // Hide the event from the router, which would look for a route with that name.
  event.stopImmediatePropagation();
  takeCode();
  location.reload();
}

/** Removes the code from the URL immediately, so that it stays out of the history and copied links. */
function takeCode(): string | null {
  const code = codeInAddress();
  if (code === null) return tabStorage.get(codeKey);
  history.replaceState(null, '', `${location.pathname}${location.search}`);
  tabStorage.set(codeKey, code);
  tabStorage.remove(roleKey);
  return code;
}

function codeInAddress(): string | null {
  return /^#demo=([\w-]+)$/u.exec(location.hash)?.[1] ?? null;
}

async function fetchDemoCredentials(code: string): Promise<DemoCluster | string> {
  try {
    const reply = await postToDemo('demo/credentials', { code });
    if (!reply.ok) return `HTTP ${String(reply.status)}`;
    return v.parse(offerSchema, await reply.json());
  } catch (reason) {
    return v.isValiError(reason) ? 'unreadable answer' : 'no answer';
  }
}
