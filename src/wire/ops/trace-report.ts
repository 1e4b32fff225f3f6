import type { TraceEvent, TraceReport } from '#domain/live-subjects/trace.ts';
import { field, fields, flag, integer, list, oneOf, optional, text, type ReplyFields } from '#wire/decode.ts';
import { family } from '#wire/family.ts';

/** What a server sends to a message's `Nats-Trace-Dest` (2.11+). */
export const traceReport = family<TraceReport>('trace', (value) => {
  const report = fields(value);
  const server = field(report, 'server', fields);
  const headers = optional(field(report, 'request', fields), 'header', fields, {});
  return {
    server: firstText(server, 'name'),
    cluster: firstText(server, 'cluster'),
    hop: optional(headers, 'Nats-Trace-Hop', list(text), []).at(-1) ?? '',
    events: field(report, 'events', list(traceEvent)),
  };
});

function traceEvent(value: unknown): TraceEvent {
  const event = fields(value);
  return {
    type: field(event, 'type', oneOf('in', 'sm', 'se', 'si', 'js', 'eg')),
    kind: optional(event, 'kind', integer, 0),
    name: firstText(event, 'name', 'stream'),
    account: firstText(event, 'acc'),
    subject: firstText(event, 'subj', 'to', 'subject', 'sub'),
    queue: firstText(event, 'queue'),
    hop: firstText(event, 'hop'),
    error: firstText(event, 'error'),
    isUnwanted: optional(event, 'nointerest', flag, false),
  };
}

function firstText(from: ReplyFields, ...names: readonly string[]): string {
  return names.map((name) => optional(from, name, text, '')).find(Boolean) ?? '';
}
