import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { auditedSubject, isOperation } from '#domain/actions/audit/operation.ts';
import { consumerPlace } from '#domain/base/ids.ts';
import { thingOf, type EventSearch } from './event-search.ts';

/** By all filters but the text. Actions are left out, because they are among the events. */
export function selectOperations(entries: readonly AuditEntry[], search: EventSearch): readonly AuditEntry[] {
  if (search.kind !== '' && search.kind !== 'own') return [];
  const thing = thingOf(search);
  return entries.filter(({ command }) => {
    if (!isOperation(command)) return false;
    if (thing === null) return search.account === '' || auditedSubject(command).account === search.account;
    const { stream, consumer, name } = command;
    if (thing.kind === 'server') return name === thing.server;
    if (thing.kind === 'consumer') return consumer === thing.consumer;
    return (consumer === undefined ? stream : consumerPlace(consumer).stream) === thing.stream;
  });
}
