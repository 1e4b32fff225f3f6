import { auditEntry, type AuditEntry } from '#domain/actions/audit/entry.ts';
import { auditRecord } from '#domain/actions/audit/record.ts';
import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import { auditSubject } from '#domain/session/installation/audit-target.ts';
import { withTimeout } from '#lib/waiting.ts';
import { isToken } from '#transport/subject.ts';
import { pubAckReply } from '#wire/ops/pub-ack.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { planNow } from '#commands/plan.ts';

/** A stream leader acknowledges within about 10 ms, or up to a second after an election (ms). */
const ackDeadline = 3000;

/** How long the service may take to identify the cluster and write an entry (ms). A browser goes on sooner. */
const keepDeadline = 5000;

/** The same pipeline, with an audit log that names this person for everything that is sent through it. */
export function actingFor<Deps extends PipelineDeps>(deps: Deps, person: string | undefined): Deps {
  const { audit } = deps;
  return person === undefined ? deps : { ...deps, audit: { ...audit, actor: () => ({ person, ...audit.actor() }) } };
}

/**
 * Runs a plan with an audit entry before and after: locally, and in the audit stream if one is configured. The plan
 * must be the engine's own, never one that a page has returned.
 */
export async function runAudited<Deps extends PipelineDeps>(
  deps: Deps,
  plan: Plan,
  run: (deps: Deps) => Promise<Outcome>,
  onAdmitted?: (plan: Plan) => void,
): Promise<Outcome> {
  const { audit, clock } = deps;
  const policy = audit.target?.policy ?? 'off';
  const entry = auditEntry(newId(clock.now()), clock.now(), audit.actor(), plan);
  if (!(await keep(deps, entry))) {
    const outcome = { kind: 'aborted', reason: 'auditNotSaved' } as const;
    // Waiting for the same store again would only delay the outcome.
    void keep(deps, { ...entry, end: { at: clock.now(), outcome, after: plan.basis } });
    return outcome;
  }
  const isPublished = policy !== 'off' && (await publish(deps, entry));
  const isMissed = policy === 'required' && !isPublished;
  const kept: AuditEntry = {
    ...entry,
    ...(policy !== 'off' && { published: isPublished ? 'intent' : 'failed' }),
    ...(isMissed && audit.isEmergency && { emergency: true }),
  };
  const isKept = policy === 'off' || (await keep(deps, kept));
  // Only an entry that is saved as unpublished is published later.
  if (isMissed && !(kept.emergency && isKept)) {
    const outcome = { kind: 'aborted', reason: kept.emergency ? 'auditNotSaved' : 'auditNotTaken' } as const;
    await keep(deps, { ...kept, end: { at: clock.now(), outcome, after: plan.basis } });
    return outcome;
  }
  let sent = entry;
  const record = (fresh: Plan) => {
    sent = auditEntry(entry.id, entry.at, entry.actor, fresh);
    onAdmitted?.(fresh);
  };
  const outcome = await run({ ...deps, audited: { onAdmitted: record } });
  const after = (await planNow(deps, plan.command)).basis;
  const ended: AuditEntry = { ...kept, ...sent, end: { at: clock.now(), outcome, after } };
  await keep(deps, ended);
  if (isPublished && (await publish(deps, ended))) await keep(deps, { ...ended, published: 'whole' });
  return outcome;
}

/** Returns whether the entry's action may be sent. A failure has been reported by the store. */
export async function keep({ audit, clock }: PipelineDeps, entry: AuditEntry): Promise<boolean> {
  const saved = audit.keep(entry).then(() => true);
  return (await withTimeout(clock, saved, keepDeadline).catch(() => false)) ?? false;
}

/** Returns whether a stream stored the entry, which only its acknowledgement proves. */
export async function publish(deps: PipelineDeps, entry: AuditEntry): Promise<boolean> {
  const { audit, senders } = deps;
  const subject = audit.target === null ? [] : auditSubject(audit.target, entry.actor.person ?? entry.actor.user);
  if (subject.length === 0 || !subject.every(isToken)) return false;
  const answer = await senders.sendChange({ subject, body: auditRecord(entry, audit.cluster()) }, ackDeadline);
  return answer.ok && pubAckReply.read(answer.value.payload).ok;
}

/** Sorts by time, with a random suffix to tell pages apart. `crypto.randomUUID` only exists in secure contexts. */
export function newId(now: number): string {
  const [random = 0] = crypto.getRandomValues(new Uint32Array(1));
  return `${String(now).padStart(14, '0')}-${random.toString(16).padStart(8, '0')}`;
}
