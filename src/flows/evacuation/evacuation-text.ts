import type {
  Evacuation,
  EvacuationAlarm,
  EvacuationCluster,
  EvacuationPhase,
  EvacuationRow,
  Remains,
} from '#domain/actions/evacuation/evacuation.ts';
import { alarmIn } from '#domain/actions/evacuation/next-step.ts';
import { isCopyRisk } from '#domain/actions/preconditions/copy-risk.ts';
import { streamPlace, type DomainName, type StreamKey } from '#domain/base/ids.ts';
import type { EvacuationAnswer } from '#state/actions/use-evacuation.ts';
import { formatDuration, formatShare } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts, joinSentences } from '#text/locale.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';
import { describeOutcome } from '#widgets/command-text.ts';

/** Returns the tone and text for a stream's evacuation phase. */
export function describeEvacuationPhase(
  t: Translate,
  phase: EvacuationPhase,
): { readonly tone: Tone; readonly text: string } {
  switch (phase.kind) {
    case 'waits':
      return { tone: phase.why === 'turn' ? 'unknown' : 'busy', text: t(`evacuate:waits.${phase.why}`) };
    case 'stays':
      return { tone: 'warn', text: describeStayReason(t, phase.why) };
    case 'moves': {
      const step = literal(phase.desired?.description ?? phase.desired?.status ?? '');
      return { tone: 'busy', text: joinFacts([t('evacuate:phase.moves'), step, describeCatchUp(t, phase.filling)]) };
    }
    case 'fills':
      return { tone: 'busy', text: joinFacts([t('evacuate:phase.fills'), describeCatchUp(t, phase.filling)]) };
    case 'gone':
      return { tone: 'ok', text: t('evacuate:phase.gone') };
    case 'failed':
      return { tone: 'crit', text: joinFacts([t('evacuate:phase.failed'), describeOutcome(t, phase.outcome).text]) };
  }
}

function describeStayReason(t: Translate, why: Extract<EvacuationPhase, { kind: 'stays' }>['why']): string {
  if (why.kind === 'tags') return t('evacuate:stay.tags', { tags: formatList(why.tags.map(literal)) });
  return t(`evacuate:stay.${isCopyRisk(why.kind) ? 'atRisk' : why.kind}`);
}

function describeCatchUp(t: Translate, filling: Extract<EvacuationPhase, { kind: 'fills' }>['filling']): string {
  if (filling === null || filling.share === null) return '';
  const texts = { share: formatShare(filling.share), server: literal(filling.server) };
  return filling.left === null
    ? t('evacuate:progress', texts)
    : t('evacuate:progressLeft', { ...texts, left: formatDuration(filling.left) });
}

/** Describes why an evacuation stopped by itself or cannot start. */
export function describeEvacuationAlarm(
  t: Translate,
  alarm: EvacuationAnswer | EvacuationAlarm,
  nameOf: (account: string) => string,
): string {
  switch (alarm.kind) {
    case 'serverSilent':
      return t('evacuate:alarm.serverSilent', { name: literal(alarm.server) });
    case 'streamStopped':
    case 'moveFailed':
      return t(`evacuate:alarm.${alarm.kind}`, { name: streamText(alarm.stream, nameOf) });
    case 'requestFailed':
      return joinSentences([t('evacuate:alarm.requestFailed'), describeOutcome(t, alarm.outcome).text]);
    case 'linkNotLive':
    case 'memberUnknown':
    case 'noMetaLeader':
    case 'noSpareVote':
    case 'leadsMetaStill':
    case 'readOnly':
    case 'anotherRunning':
    case 'notAvailable':
      return t(`evacuate:alarm.${alarm.kind}`);
  }
}

function streamText(key: StreamKey, nameOf: (account: string) => string): string {
  const { account, name } = streamPlace(key);
  return `${literal(nameOf(account))}/${literal(name)}`;
}

/** Lists what remains on the server; `null` if nothing is known to remain. */
export function describeRemaining(t: Translate, remains: Remains): string | null {
  if (remains.kind !== 'left') return null;
  const { replicas, singleReplicas, leads, consumers, leadsMeta, filling } = remains;
  const counted = { copies: replicas, onlyCopies: singleReplicas, leads, consumers, filling } as const;
  const parts = (['copies', 'onlyCopies', 'leads', 'consumers', 'filling'] as const).flatMap((key) =>
    counted[key] > 0 ? [t(`evacuate:leftover.${key}`, { count: counted[key] })] : [],
  );
  return joinFacts([...parts, leadsMeta ? t('evacuate:leftover.leadsMeta') : '']);
}

/** Counts the rows in each state. */
export function countByPhase(rows: readonly EvacuationRow[]) {
  const tally = { gone: 0, moving: 0, waiting: 0, staying: 0 };
  for (const { phase } of rows) tally[groups[phase.kind]] += 1;
  return tally;
}

const groups = {
  gone: 'gone',
  moves: 'moving',
  fills: 'moving',
  waits: 'waiting',
  stays: 'staying',
  failed: 'staying',
} as const;

/** What prevents an evacuation from starting now, if anything. */
export function alarmBeforeStart(cluster: EvacuationCluster, domain: DomainName, rows: readonly EvacuationRow[]) {
  const moving = rows.filter(({ phase }) => phase.kind === 'moves' || phase.kind === 'fills');
  return alarmIn(cluster, domain, new Set(moving.map(({ stream }) => stream.key)));
}

/** Whether starting would move anything. */
export function hasWork({ rows, remains }: Evacuation): boolean {
  if (remains.kind === 'nothing') return false;
  const leads = remains.kind === 'left' && remains.leadsMeta;
  return leads || rows.some(({ phase }) => ['waits', 'moves', 'fills'].includes(phase.kind));
}
