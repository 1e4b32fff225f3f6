import { useEffect, useEffectEvent } from 'react';
import type { Command } from '#domain/actions/commands/command.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { localMs } from '#domain/base/time.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { Repair } from '#domain/cluster/diagnosis/repair-effect.ts';
import { setLatestRepair, useLatestRepair } from '#state/actions/latest-repairs.ts';
import { watchOwnActions, type ActionWatcher } from '#state/actions/own-actions.ts';
import { guides } from '#text/findings/guides/guides.ts';
import { currentTime } from '#ui/use-now.ts';

/** The latest repair that this page has carried out, of those that an incident's guides offer. */
export function useRepair(cluster: string, incident: Incident): Repair | undefined {
  // An incident that returns has its old id.
  const key = `${cluster} ${incident.id} ${String(incident.since)}`;
  const onAction = useEffectEvent<ActionWatcher>((command, ending) => {
    const finding = incident.findings.find((one) => offers(one, command));
    if (finding === undefined) return;
    setLatestRepair(key, undefined);
    void ending.then((result) => {
      // The action panel says why anything else was not carried out.
      if (result.ok && (result.value.kind === 'verified' || result.value.kind === 'notVerified'))
        setLatestRepair(key, { finding, endedAt: localMs(currentTime()) });
    });
  });
  useEffect(() => watchOwnActions((...action) => onAction(...action)), []);
  return useLatestRepair(key);
}

/** The action panel may have changed the command's options, such as the new leader. */
function offers(finding: Finding, command: Command): boolean {
  // Only another verification can tell whether the repair has worked.
  if ('verifiedAt' in finding.values) return false;
  return (guides[finding.code]?.(finding) ?? []).flat().some((aid) => {
    // Scaling down to one replica does not complete a rebuild, although it may clear the finding.
    if (aid?.kind === 'rebuild') {
      const isRebuilding = command.kind === 'streamMove' || (command.kind === 'streamScale' && command.replicas > 1);
      return isRebuilding && command.stream === aid.stream;
    }
    return (
      finding.phase === 'open' &&
      aid?.kind === 'repair' &&
      aid.command.kind === command.kind &&
      deepEqual(subjectOf(aid.command), subjectOf(command))
    );
  });
}
