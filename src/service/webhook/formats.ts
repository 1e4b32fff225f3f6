import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { labelledName } from '#domain/session/installation/served-clusters.ts';
import { isoTime, type WebhookMessage } from './message.ts';
import { lostServerCodes } from './urgency.ts';

export const webhookFormats = ['json', 'alertmanager', 'slack'] as const;
export type WebhookFormat = (typeof webhookFormats)[number];

/** Alertmanager ends an alert that is not repeated for this long, which leaves time to restart the service (ms). */
const alertLasts = { firing: 600_000, test: 300_000 } as const satisfies Record<string, DurationMs>;
const maxChatFindings = 5;
const expiredNote = 'No longer followed, and no recovery was seen';

/** The body of the request. */
export function formatMessage(format: WebhookFormat, message: WebhookMessage, now: LocalMs): string {
  switch (format) {
    case 'json':
      return JSON.stringify(message);
    case 'alertmanager':
      return JSON.stringify([alertOf(message, now)]);
    case 'slack':
      return JSON.stringify({ text: chatText(message), unfurl_links: false, unfurl_media: false });
  }
}

/** The labels identify an alert, so they are the same in both messages, and in those of another instance. */
function alertOf(message: WebhookMessage, now: LocalMs): object {
  const { status, name, severity, cluster, context } = message;
  const incident = message.key ?? message.incident;
  const word =
    status === 'test' ? 'info' : severity === 'P1' || lostServerCodes.includes(name) ? 'critical' : 'warning';
  const summary = status === 'expired' ? `${expiredNote}: ${message.title}` : message.title;
  return {
    labels: { alertname: name, severity: word, priority: severity, cluster, context, incident, source: 'conclave' },
    annotations: { summary, description: details(message, message.findings.length) },
    startsAt: message.start,
    endsAt: status === 'resolved' || status === 'expired' ? message.end : isoTime(now + alertLasts[status]),
    generatorURL: message.url,
  };
}

/** All that may contain a user's text is set as code, in which no chat applies markup. */
function chatText(message: WebhookMessage): string {
  const { status, severity, cluster, context = null, title, start, end, endEstimated, url } = message;
  const headline = `\`${asCode(`${labelledName(context, cluster)}: ${title}`).replaceAll('\n', ' ')}\``;
  const link = `<${url.replaceAll('&', '&amp;')}|Open in Conclave>`;
  if (status === 'expired') return `${expiredNote}: ${headline}\nSince ${chatTime(start)}. ${link}`;
  if (end !== null)
    return `Resolved: ${headline}\nFrom ${chatTime(start)} to ${chatTime(end)}${endEstimated ? ' or earlier' : ''}. ${link}`;
  const block = `\`\`\`\n${asCode(details(message, maxChatFindings))}\n\`\`\``;
  if (status === 'test') return `Test: ${headline}\n${block}\n${link}`;
  return `${severity}: ${headline}\n${block}\nSince ${chatTime(start)}. ${link}`;
}

/** Nothing may end the code, open a link or mention anyone. A zero-width space breaks up `@channel`. */
function asCode(text: string): string {
  const entities = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return entities.replaceAll('`', "'").replaceAll('@', '@\u200b').replaceAll('://', ':\u200b//');
}

function chatTime(iso: string): string {
  return `${iso.slice(0, 19).replace('T', ' ')} UTC`;
}

function details({ evidence, risk, steps, avoid, findings, findingCount }: WebhookMessage, limit: number): string {
  const consequences = findings.slice(1, limit + 1);
  const more = findingCount - 1 - consequences.length;
  return [
    `${evidence} ${risk}`.trim(),
    ...consequences.map(({ severity, title }) => `- ${severity} ${title}`),
    more > 0 ? `- and ${String(more)} more` : '',
    ...steps.map((step, index) => `${String(index + 1)}. ${step}`),
    avoid,
  ]
    .filter((line) => line !== '')
    .join('\n');
}
