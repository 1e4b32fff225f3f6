/** What became of the cases of a run, so that a run of nothing but refusals cannot pass. */
import { summarizeOutcome } from '#testing/proofs.ts';
import { isHandover } from './case.ts';
import { wasSent, type Evidence } from './evidence.ts';
import type { Trial } from './play.ts';

export function resultOf({ plan, outcome, case: one }: Evidence): string {
  if (outcome?.kind === 'failed' && isHandover(one.wish)) return outcome.description;
  if (outcome !== null) return summarizeOutcome(outcome);
  return `refused (${plan.permit.kind === 'refused' ? plan.permit.reason : ''})`;
}

/** Empty if there was none. */
export function intrusionIn({ case: { intrusion }, intruded, outcome }: Evidence): readonly string[] {
  if (intrusion === undefined || intruded === undefined) return [];
  return [`${intrusion.act} ${intrusion.afterRequests === 0 ? 'before' : 'during'} (${outcome?.kind})`];
}

const isVerified = ({ outcome }: Evidence) => outcome?.kind === 'verified';

const columns: Readonly<Record<string, (evidence: Evidence) => boolean>> = {
  cases: () => true,
  refused: ({ outcome }) => outcome === null,
  aborted: ({ outcome }) => outcome?.kind === 'aborted',
  sent: wasSent,
  verified: isVerified,
  removing: (one) => wasSent(one) && one.plan.removes !== undefined,
  'sent, kill': (one) => wasSent(one) && one.kill !== null,
};

const kindsIn = (all: readonly Evidence[]) => [...new Set(all.map((one) => one.case.wish.kind))].sort();
const ofKind = (all: readonly Evidence[], kind: string) => all.filter((one) => one.case.wish.kind === kind);

export function tableOf(all: readonly Evidence[]): string {
  const row = (title: string, cells: readonly (string | number)[]) =>
    title.padEnd(18) + cells.map((cell) => String(cell).padStart(12)).join('');
  const counts = (own: readonly Evidence[]) => Object.values(columns).map((is) => own.filter(is).length);
  const rows = kindsIn(all).map((kind) => row(kind, counts(ofKind(all, kind))));
  return [row('', Object.keys(columns)), ...rows, row('all', counts(all))].join('\n');
}

export function counted(words: readonly string[]): string {
  const distinct = [...new Set(words)].sort();
  return distinct.map((word) => `${words.filter((one) => one === word).length} × ${word}`).join(', ') || 'none';
}

/** Why the run shows too little, even if no plan was wrong. */
export function gapsIn(all: readonly Evidence[]): readonly string[] {
  const isShown = (one: Evidence) => isVerified(one) || resultOf(one) === 'refused (versionTooOld)';
  const unshown = kindsIn(all).filter((kind) => !ofKind(all, kind).some(isShown));
  return [
    ...unshown.map((kind) => `${kind} was never verified: ${counted(ofKind(all, kind).map(resultOf))}`),
    ...(all.filter(wasSent).length < all.length * 0.6 ? ['fewer than 60 % of the cases were sent'] : []),
  ];
}

export function describeBreaches({ evidence, verdict }: Trial): string {
  const { case: one, plan, kill } = evidence;
  const scene = `R${one.members.length} ${one.retention} ${one.storage}, traffic: ${one.traffic}`;
  const intruder = evidence.intruded ? `, intruder: ${JSON.stringify(one.intrusion)}` : '';
  const fault = kill === null ? 'no kill' : `${kill.servers.join(' and ')} killed`;
  const { removes, backsUp, losesPositions } = plan;
  const named = JSON.stringify({ removes, backsUp, losesPositions });
  return [
    `${one.name} ${JSON.stringify(one.wish)} on ${scene}, ${fault}${intruder}; plan ${named}; ${resultOf(evidence)}`,
    ...verdict.breaches.map(({ rule, text }) => `    ${rule}: ${text}`),
  ].join('\n');
}
