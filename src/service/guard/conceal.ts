import * as v from 'valibot';
import { createHmac, randomBytes } from 'node:crypto';
import { may } from '#contract/contract.ts';
import { groupOf, type ActivityRow } from '#domain/actions/audit/activity.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { PlanBasis } from '#domain/actions/commands/command.ts';
import { isRemoval } from '#domain/cluster/diagnosis/work/advisories.ts';
import type { Finding, FindingValue } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { Person } from '#domain/session/access/roles.ts';
import type { EngineStatus, FromEngine, PatchMessage } from '#engine/protocol.ts';
import { withoutKeysInFilters } from './conceal-keys.ts';

/** The values of findings that name clients. */
const aboutClients: readonly string[] = ['client', 'user', 'users', 'address', 'addresses'];
const concealed = '•••';
const streamingRun = v.object({ task: v.object({ kind: v.literal('streamingMove') }) });
const failureListing = v.looseObject({
  states: v.object({}),
  rows: v.array(v.looseObject({ why: v.nullable(v.string()) })),
});
const idKey = randomBytes(32);

/** A message from the engine without what this person may not learn. `null`: nothing is left. */
export function concealFrom(person: Person, whole: FromEngine): FromEngine | null {
  // Editing a consumer takes its real filter.
  const filtered =
    may(person, 'query:message') || may(person, 'query:streamConsumers') ? whole : withoutKeysInFilters(whole);
  const message = may(person, 'query:message') ? filtered : withoutContents(filtered);
  // An internal error may quote anything, also from another page's request. The service prints it.
  if (message.type === 'fault') return null;
  if (message.type === 'res' && !message.ok && message.error.code === 'bug' && !may(person, 'recording'))
    return { ...message, error: { code: 'bug', detail: '' } };
  if (message.type === 'patch' && message.topic === 'runs' && !may(person, 'watch:move'))
    return { ...message, rows: message.rows.filter(({ row }) => !v.is(streamingRun, row)) };
  // Whoever may not list the clients learns of no user or address in any other way.
  if (may(person, 'clients')) return message;
  if (message.type === 'status') return { ...message, status: anonymousStatus(message.status) };
  if (message.type !== 'patch') return message;
  return { ...message, rows: message.rows.map(({ handle, row }) => ({ handle, row: anonymousRow(message, row) })) };
}

export function incidentFor(person: Person, incident: Incident): Incident {
  return may(person, 'clients') ? incident : anonymousIncident(incident);
}

/** An account's contents include subjects, keys, the names of objects, and what a client says about a message. */
function withoutContents(message: FromEngine): FromEngine {
  if (message.type === 'res' && message.ok && v.is(failureListing, message.value)) {
    const rows = message.value.rows.map((row) => ({ ...row, why: withoutReason(row.why) }));
    return { ...message, value: { ...message.value, rows } };
  }
  if (message.type !== 'patch' || (message.topic !== 'audit' && message.topic !== 'activity')) return message;
  /* oxlint-disable typescript/consistent-type-assertions -- a patch has the rows of its topic */
  const conceal = (row: unknown) =>
    message.topic === 'audit' ? entryWithoutSubjects(row as AuditEntry) : eventWithoutReason(row as ActivityRow);
  /* oxlint-enable typescript/consistent-type-assertions */
  return { ...message, rows: message.rows.map(({ handle, row }) => ({ handle, row: conceal(row) })) };
}

function entryWithoutSubjects(entry: AuditEntry): AuditEntry {
  const { command, request, before, end } = entry;
  if ('item' in command) return { ...entry, command: { ...command, item: concealed } };
  if (command.kind === 'streamPurge' && command.filter !== null)
    return {
      ...entry,
      command: { ...command, filter: concealed },
      request: request && { ...request, body: concealed },
    };
  if (command.kind !== 'messageDelete') return entry;
  // The basis tells the message by its subject.
  const withoutSubject = (basis: PlanBasis) => ({ ...basis, asked: concealed });
  return { ...entry, before: withoutSubject(before), end: end && { ...end, after: withoutSubject(end.after) } };
}

function eventWithoutReason(row: ActivityRow): ActivityRow {
  return row.kind === 'messageTerminated' ? { ...row, from: withoutReason(row.from) } : row;
}

/** The server's own reasons quote nothing. */
function withoutReason(why: string | null): string | null {
  return why === null || isRemoval({ why }) ? why : concealed;
}

function anonymousStatus({ identity, problem, ...rest }: EngineStatus): EngineStatus {
  return {
    ...rest,
    problem: problem && { ...problem, url: null, detail: null },
    identity: identity && {
      user: null,
      account: null,
      permissions: null,
      role: identity.role,
      missing: identity.missing,
      expires: identity.expires,
    },
  };
}

function anonymousRow({ topic }: PatchMessage, row: unknown): unknown {
  /* oxlint-disable typescript/consistent-type-assertions -- a patch has the rows of its topic */
  if (topic === 'activity') return anonymousEvent(row as ActivityRow);
  return topic === 'incidents' ? anonymousIncident(row as Incident) : row;
  /* oxlint-enable typescript/consistent-type-assertions */
}

function anonymousEvent({ client: _client, person: _person, ...row }: ActivityRow): ActivityRow {
  // A client says in its own words why it has terminated a message.
  return groupOf(row) === 'messages' ? { ...row, from: null } : row;
}

function anonymousIncident({ id, findings: [cause, ...others], triage, ...rest }: Incident): Incident {
  const findings = [anonymousFinding(cause), ...others.map(anonymousFinding)] as const;
  return { ...rest, id: anonymousId(id), findings, triage: triage && { ...triage, by: null } };
}

function anonymousFinding(finding: Finding): Finding {
  const values = Object.entries(finding.values).map(
    ([name, value]) => [name, aboutClients.includes(name) ? anonymousValue(value) : value] as const,
  );
  const { id, causedBy } = finding;
  return { ...finding, id: anonymousId(id), causedBy: causedBy.map(anonymousId), values: Object.fromEntries(values) };
}

function anonymousValue(value: FindingValue): FindingValue {
  if (typeof value === 'string') return concealed;
  return Array.isArray(value) && value.length > 0 ? [concealed] : value;
}

/** Only this rule builds its ids from a user or an address. */
function anonymousId(id: string): string {
  const rule = 'signInsRefused:';
  return id.startsWith(rule) ? rule + createHmac('sha256', idKey).update(id).digest('hex').slice(0, 16) : id;
}
