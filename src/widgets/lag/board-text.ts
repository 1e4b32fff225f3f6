import { lagStandingOf } from '#domain/cluster/lag/board.ts';
import type { LagBoard, LagRow } from '#domain/cluster/lag/lag-model.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import type { Translate } from '#ui/translate.ts';
import type { DataAttributes } from '#widgets/data-attributes.ts';

/** Summarises the board in one sentence: how many replicas are damaged or lag, which lags most, and how many are unknown. */
export function describeLagBoard(t: Translate, board: LagBoard): { readonly mark: HealthMark; readonly text: string } {
  const { rows, damaged, behind, unknown, replicaCount: replicas } = board;
  if (replicas === 0) return { mark: 'unknown', text: t('lag:board.noReplicated') };
  const unknownLag = unknown === 0 ? '' : t('lag:board.unknown', { count: unknown });
  const worst = rows.find((row) => lagStandingOf(row) === 'behind');
  const knownLag = worst ? t('lag:board.behind', { count: behind, of: replicas, ...namesOf(worst) }) : '';
  if (damaged > 0 && rows[0]) {
    const damage = t('lag:board.damaged', { count: damaged, ...namesOf(rows[0]) });
    return { mark: 'warn', text: joinSentences([damage, knownLag, unknownLag]) };
  }
  if (!worst) {
    if (unknown > 0) return { mark: 'unknown', text: joinSentences([t('lag:board.noneKnown'), unknownLag]) };
    return { mark: 'ok', text: t('lag:board.inSync', { count: replicas }) };
  }
  return { mark: worst.mark, text: joinSentences([knownLag, unknownLag]) };
}

export type LineNaming = 'replica' | 'server' | 'none';

/** "ORDERS on n3". */
export function lineLabel(t: Translate, row: Pick<LagRow, 'name' | 'server'>, namedBy: LineNaming): string {
  if (namedBy === 'none') return t('lag:history.worstKnown');
  return namedBy === 'server' ? literal(row.server) : t('lag:board.replica', namesOf(row));
}

function namesOf({ name, server }: Pick<LagRow, 'name' | 'server'>) {
  return { stream: fullName(name), server: fullName(server) };
}

/** Describes what the history covers, since when, and what was dropped, so that no loss goes unreported. */
export function historyNote(t: Translate, { use, startedAt }: Pick<LagBoard, 'use' | 'startedAt'>): string {
  return joinSentences([
    startedAt === null ? '' : t('lag:history.since', { time: formatMoment(startedAt) }),
    use.dropped === 0 ? '' : t('lag:history.droppedReplicas', { count: use.dropped }),
  ]);
}

/**
 * The attributes of a `data-testid="lag-row"` row, for tests and tools; see {@link DataAttributes}. An unknown number
 * is omitted, never 0.
 */
export function lagRowAttributes(row: LagRow): DataAttributes {
  const { stream, server, mark, role, presence, store, log, peak, since, asOf, accountName, name } = row;
  return {
    'data-testid': 'lag-row',
    'data-key': `${stream} ${server}`,
    'data-account': accountName,
    'data-stream': name,
    'data-server': server,
    'data-role': role,
    'data-presence': presence.kind,
    'data-state': mark,
    'data-store': store.kind,
    'data-messages-behind': store.kind === 'behind' || store.kind === 'atMost' ? String(store.messages) : null,
    'data-entries-behind': log.kind === 'behind' ? String(log.entries) : null,
    'data-peak': peak?.messages ?? null,
    'data-since': since,
    'data-as-of': asOf,
  };
}
