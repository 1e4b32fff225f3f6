import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { isProblem, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { WebhookLevel } from '#domain/session/installation/webhook-status.ts';

/** Consequences are raised a poll or two after their cause, and belong in the first message (ms). */
export const gatherFor: DurationMs = 6000;
/** Time for lame duck mode, two minutes by default, and a restart (ms). */
export const stopGrace: DurationMs = 300_000;

const announcedStops: readonly FindingCode[] = ['serverLeaving', 'serverStopped'];
/** `serverAbsent` was gone before the service connected, so any announcement was missed. */
export const lostServerCodes: readonly string[] = ['serverSilent', 'serverAbsent'] satisfies FindingCode[];

interface Watch {
  /** When it was first seen to be critical. */
  readonly criticalAt: LocalMs | null;
  /** When its server announced a stop. Kept while the server starts again, which changes the cause's code. */
  readonly stoppedAt: LocalMs | null;
}

/** Decides which incidents are worth a call, and when. */
export class Urgency {
  #watches: ReadonlyMap<string, Watch> = new Map();

  constructor(private readonly level: WebhookLevel) {}

  /** Call about once a second. */
  due(incidents: Iterable<Incident>, model: ClusterModel, now: LocalMs): readonly Incident[] {
    const watches = new Map<string, Watch>();
    const due: Incident[] = [];
    for (const incident of incidents) {
      if (incident.phase === 'resolved') continue;
      const known = this.#watches.get(incident.id);
      const isCritical = this.#isCritical(incident);
      const criticalAt = known?.criticalAt ?? (isCritical ? now : null);
      const isStopped = announcedStops.includes(incident.findings[0].code);
      const stoppedAt = hasLostServer(incident) ? null : (known?.stoppedAt ?? (isStopped ? now : null));
      watches.set(incident.id, { criticalAt, stoppedAt });
      const isExcused = stoppedAt !== null && now - stoppedAt < stopGrace && !isDueToSeveralServers(incident, model);
      if (isCritical && !isExcused && criticalAt !== null && now - criticalAt >= gatherFor) due.push(incident);
    }
    this.#watches = watches;
    return due;
  }

  #isCritical(incident: Incident): boolean {
    const { severity } = incident;
    return isProblem(incident) && (severity === 'P1' || severity === this.level || hasLostServer(incident));
  }
}

function hasLostServer({ findings }: Incident): boolean {
  return findings.some(({ code, phase }) => lostServerCodes.includes(code) && phase === 'open');
}

/** A proper restart stops one server at a time. */
function isDueToSeveralServers({ findings }: Incident, { summary }: ClusterModel): boolean {
  const down = summary.unresponsive.map(({ server }) => serverDownId(server));
  return findings.some(
    ({ severity, phase, causedBy }) =>
      severity === 'P1' && phase === 'open' && causedBy.filter((id) => down.includes(id)).length > 1,
  );
}
