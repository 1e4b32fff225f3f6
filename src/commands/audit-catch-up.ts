import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Cancel } from '#domain/base/clock.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { auditSubject } from '#domain/session/installation/audit-target.ts';
import type { PipelineDeps } from './deps.ts';
import { keep, publish } from './interlock/audited.ts';

/** Between two rounds. Also longer than an action takes to save and publish its own outcome (ms). */
export const catchUpPeriod: DurationMs = 10_000;

/**
 * Publishes what the audit log has and the audit stream lacks. The log itself is the queue, so that
 * outlives a restart. A record whose acknowledgement was lost is stored twice.
 */
export class AuditCatchUp {
  readonly #deps: PipelineDeps;
  readonly #startedAt: LocalMs;
  /** The entries that have failed, by id. They wait until the others have had their turn. */
  readonly #passedOver = new Set<string>();
  /** `null`: stopped, or there is no audit stream. */
  #cancel: Cancel | null = null;

  constructor(deps: PipelineDeps) {
    this.#deps = deps;
    this.#startedAt = deps.clock.now();
    if ((deps.audit.target?.policy ?? 'off') !== 'off') this.#schedule();
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = null;
  }

  #schedule(): void {
    this.#cancel = this.#deps.clock.after(catchUpPeriod, () => {
      void this.#round().finally(() => this.#cancel && this.#schedule());
    });
  }

  /** Ends at the first failure, so that an outage costs one request a round. */
  async #round(): Promise<void> {
    for (let entry = this.#next(); entry !== undefined && this.#cancel !== null; entry = this.#next()) {
      if (await this.#publishNextRecord(entry)) continue;
      this.#passedOver.add(entry.id);
      return;
    }
  }

  #next(): AuditEntry | undefined {
    const owed = this.#deps.audit.entries().filter((entry) => this.#isOwed(entry));
    if (owed.every(({ id }) => this.#passedOver.has(id))) this.#passedOver.clear();
    return owed.sort((a, b) => a.at - b.at).find(({ id }) => !this.#passedOver.has(id));
  }

  /** An entry is left alone while its action may still change it. */
  #isOwed({ published, at, end, actor }: AuditEntry): boolean {
    const { audit, clock, senders } = this.#deps;
    if (audit.target === null || published === undefined || published === 'whole') return false;
    // A browser's log also has the entries of users whose subjects this one may not publish to.
    const subject = auditSubject(audit.target, actor.person ?? actor.user);
    if (senders.refusal({ subject, body: '' }) !== null) return false;
    return end === null ? published === 'failed' && at < this.#startedAt : clock.now() - end.at >= catchUpPeriod;
  }

  async #publishNextRecord(entry: AuditEntry): Promise<boolean> {
    const hasIntent = entry.published === 'intent';
    if (!(await publish(this.#deps, hasIntent ? entry : { ...entry, end: null }))) return false;
    // The log has the new state at once. Its store reports a failure, and tries again.
    await keep(this.#deps, { ...entry, published: hasIntent ? 'whole' : 'intent' });
    return true;
  }
}
