import type { OperationEnding } from '#contract/audit-rule.ts';
import type { AuditEntry, AuditRefusal } from '#domain/actions/audit/entry.ts';
import { natureOf, type AuditedOperation } from '#domain/actions/audit/operation.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { keep, newId, publish } from '#commands/interlock/audited.ts';

/** An entry whose outcome is still to come. */
export interface OpenEntry {
  /** Resolves when the operation may run, or with why it may not. */
  readonly refusal: Promise<AuditRefusal | null>;
  /** Never rejects. */
  readonly end: (ending: OperationEnding) => Promise<void>;
}

/** An operation is planned on no group's state. */
const noBasis = { leader: null, members: [] };

/** Of a name, a subject or a key (characters). */
const maxNameLength = 512;

/** Records an operation before it runs: locally, and in the audit stream if one is configured. */
export function openEntry(deps: PipelineDeps, operation: AuditedOperation, at = deps.clock.now()): OpenEntry {
  const { audit, clock } = deps;
  const policy = audit.target?.policy ?? 'off';
  const isWrite = natureOf(operation) === 'write';
  const command = shortened(operation);
  let entry: AuditEntry = {
    id: newId(at),
    at,
    actor: audit.actor(),
    command,
    request: null,
    before: noBasis,
    end: null,
  };
  const saved = keep(deps, entry);
  // One write after another, because the last one counts.
  let written = saved;
  const update = (change: Partial<AuditEntry>) => {
    entry = { ...entry, ...change };
    written = written.then(() => keep(deps, entry));
  };

  const announce = async (intent: AuditEntry) => {
    if (policy === 'off' || (isWrite && !(await saved))) return false;
    const isTaken = await publish(deps, intent);
    update({ published: isTaken ? 'intent' : 'failed' });
    return isTaken;
  };
  const refusalOfWrite = async () => {
    if (!(await saved)) return 'auditNotSaved';
    return policy === 'required' && !(await announced) ? 'auditNotTaken' : null;
  };
  const announced = announce(entry);

  return {
    refusal: isWrite ? refusalOfWrite() : Promise.resolve(null),
    end: async ({ outcome, tally }) => {
      const now = clock.now();
      const done = { kind: 'verified', result: { kind: 'done' }, tookMs: now - at } as const;
      update({ end: { at: now, outcome: outcome ?? done, after: noBasis, ...(tally && { tally }) } });
      if ((await announced) && (await publish(deps, entry))) update({ published: 'whole' });
    },
  };
}

function shortened({ name, item, ...rest }: AuditedOperation): AuditedOperation {
  const short = (text: string) => (text.length > maxNameLength ? `${text.slice(0, maxNameLength)}…` : text);
  return {
    ...rest,
    ...(name !== undefined && { name: short(name) }),
    ...(item !== undefined && { item: short(item) }),
  };
}
