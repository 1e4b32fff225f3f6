/**
 * Alertmanager forgets its alerts when it restarts, and ignores an end that is still ahead on its own clock. So it
 * expects open alerts to be repeated, and ends for five minutes.
 * https://github.com/prometheus/alertmanager/blob/v0.34.0/docs/alerts_api.md#expectations-from-clients
 */
import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import type { Announcement } from './announcement.ts';
import { messageOf, messageSchema, type WebhookMessage } from './message.ts';

export const repeatEvery: DurationMs = 60_000;
/** Counted, not timed, so that an outage of either side does not use them up. */
const repeatsOfEnd = 5;

export const recentEndSchema = v.object({ message: messageSchema, repeatsLeft: v.number() });
export type RecentEnd = v.InferOutput<typeof recentEndSchema>;

export function repeatsOf(announced: readonly Announcement[], ends: readonly RecentEnd[]): readonly WebhookMessage[] {
  const open = announced.map(({ key, report }) => messageOf(key, 'firing', report));
  // The same trouble may have returned, and the old end would end its alert.
  const isOver = ({ key }: WebhookMessage) => key === undefined || open.every((one) => one.key !== key);
  return [...open, ...ends.map(({ message }) => message).filter(isOver)];
}

/** The ends that are still to be repeated after this message was sent. */
export function endsAfter(message: WebhookMessage, ends: readonly RecentEnd[]): readonly RecentEnd[] {
  if (message.end === null) return ends;
  const known = ends.find((one) => one.message.id === message.id);
  const repeatsLeft = known === undefined ? repeatsOfEnd : known.repeatsLeft - 1;
  const others = ends.filter((one) => one !== known);
  return repeatsLeft > 0 ? [...others, { message, repeatsLeft }] : others;
}
