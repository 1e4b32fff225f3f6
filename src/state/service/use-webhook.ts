import { useQuery } from '@tanstack/react-query';
import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import { webhookStatusSchema, type WebhookStatus } from '#domain/session/installation/webhook-status.ts';
import { engineHome } from '#state/engine/engine-home.ts';
import { queries } from '#state/engine/queries.ts';
import { askService } from './service-request.ts';

const every: DurationMs = 5000;
const queryKey = ['webhook'];

/** `none`: there is no webhook. `unknown`: the service did not respond. */
export type WebhookState = WebhookStatus | 'none' | 'unknown';

/** Polled while shown, which costs the cluster nothing. `null` until the first response. */
export function useWebhook(): WebhookState | null {
  const hasService = engineHome() !== 'worker';
  const { data } = useQuery(
    {
      queryKey,
      queryFn: () => requestWebhook('GET', every),
      enabled: hasService,
      refetchInterval: every,
      refetchIntervalInBackground: true,
    },
    queries,
  );
  return hasService ? (data ?? null) : 'none';
}

/** Updates the state. POST has the service send a test message first. */
export async function requestWebhook(method: 'GET' | 'POST', timeout: DurationMs): Promise<WebhookState> {
  const state = await askService('webhook', { method, signal: AbortSignal.timeout(timeout) })
    .then(async (reply) => v.parse(v.nullable(webhookStatusSchema), await reply.json()) ?? ('none' as const))
    .catch(() => 'unknown' as const);
  // Only while shown: a late response must not be kept for the next visit.
  queries.setQueriesData({ queryKey }, state);
  return state;
}
