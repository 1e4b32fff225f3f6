import { useSyncExternalStore } from 'react';
import * as v from 'valibot';
import type { DurationMs } from '../../domain/base/time';
import { webhookStatusSchema, type WebhookStatus } from '../../domain/session/installation/webhook-status';
import { engineHome } from '../engine/engine-home';
import { askService } from './service-request';

const every: DurationMs = 5000;

/** `none`: there is no webhook. `unknown`: the service did not respond. */
export type WebhookState = WebhookStatus | 'none' | 'unknown';

const listeners = new Set<() => void>();
let timer: ReturnType<typeof setInterval> | undefined;
let latest: WebhookState | null = null;

/** Polled while shown, which costs the cluster nothing. `null` until the first response. */
export function useWebhook(): WebhookState | null {
  return useSyncExternalStore(subscribe, () => latest);
}

/** Updates the state. POST has the service send a test message first. */
export async function requestWebhook(method: 'GET' | 'POST', timeout: DurationMs): Promise<WebhookState> {
  const state = await askService('webhook', { method, signal: AbortSignal.timeout(timeout) })
    .then(async (reply) => v.parse(v.nullable(webhookStatusSchema), await reply.json()) ?? ('none' as const))
    .catch(() => 'unknown' as const);
  latest = state;
  for (const listener of listeners) listener();
  return state;
}

function subscribe(listener: () => void): () => void {
  if (engineHome() === 'worker') latest = 'none';
  else if (listeners.size === 0) {
    const poll = () => void requestWebhook('GET', every);
    latest = null;
    timer = setInterval(poll, every);
    poll();
  }
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) clearInterval(timer);
  };
}
