import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { auditedSubject, isOperation, type OperationTally } from '#domain/actions/audit/operation.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, joinFacts } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { commandMessageKey, describeOutcome } from '#widgets/command-text.ts';

type Described = ReturnType<typeof describeOutcome>;

export function entryName(t: Translate, { command }: AuditEntry): string {
  return isOperation(command) ? t(`audit:operation.${command.kind}`) : t(`actions:done.${commandMessageKey(command)}`);
}

/** Empty for the meta group without a domain, and for an operation without a target. */
export function entryPath({ command }: AuditEntry, nameOf: (account: string) => string): string {
  const { account, names } = auditedSubject(command);
  return (account === null ? names : [nameOf(account), ...names]).join('/');
}

/** The path, and who the client of a kick was. */
export function entryTarget(entry: AuditEntry, nameOf: (account: string) => string): string {
  return [entryPath(entry, nameOf), ...(entry.client ?? [])].join(' · ');
}

export function describeEntryEnd(t: Translate, { command, end }: AuditEntry): Described {
  if (end === null) return { tone: 'unknown', text: t('audit:open') };
  if (!isOperation(command)) return describeOutcome(t, end.outcome);
  const { tone, text } = describeOperationOutcome(t, end.outcome);
  const until = command.until === undefined ? [] : [t('audit:tally.until', { time: formatMoment(command.until) })];
  return {
    tone,
    text: joinFacts([text, literal(command.reason ?? ''), ...until, ...describeTally(t, end.tally ?? {})]),
  };
}

function describeOperationOutcome(t: Translate, outcome: Outcome): Described {
  if (outcome.kind === 'notVerified')
    return { tone: 'unknown', text: t(outcome.reason === 'calledOff' ? 'audit:end.stopped' : 'audit:end.unknown') };
  if (outcome.kind !== 'failed') return describeOutcome(t, outcome);
  const { code, description } = outcome;
  const text =
    code === null
      ? t('audit:end.failed', { code: literal(description) })
      : t('audit:end.rejected', { code: String(code) });
  return { tone: 'crit', text };
}

function describeTally(
  t: Translate,
  { messages, bytes, sequences, purged, removed }: OperationTally,
): readonly string[] {
  const [from = '', to = ''] = sequences?.map(String) ?? [];
  const isSingle = sequences !== undefined && from === to;
  return [
    purged !== undefined && t('audit:tally.purged', { count: purged }),
    messages !== undefined && !isSingle && t('audit:tally.messages', { count: messages }),
    removed !== undefined && t('audit:tally.removed', { count: removed }),
    bytes !== undefined && formatBytes(bytes),
    sequences !== undefined &&
      (isSingle ? t('audit:tally.sequence', { from }) : t('audit:tally.sequences', { from, to })),
  ].filter((fact) => fact !== false);
}
