import { useMemo } from 'react';
import { conditions, type Condition } from '#domain/cluster/model/health.ts';
import { sizeSteps, type Grouping, type RowGroup } from '#domain/cluster/placement/arrange.ts';
import type { PlacementCell } from '#domain/cluster/placement/cell.ts';
import { heatOf, type Heat, type RateOf } from '#domain/cluster/placement/heat.ts';
import type { FaultTolerance } from '#domain/cluster/placement/row.ts';
import { formatBytes, formatBytesParts, formatCountParts, formatRateParts, joinValueAndUnit } from '#text/format.ts';
import { fullName } from '#text/name-label.ts';
import { useSiblings } from '#ui/names/name-scope.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useHasOneAccount } from '#widgets/one-account.ts';
import type { MatrixLabels } from './matrix-text.ts';

/** Returns the matrix's localised texts. */
export function useMatrixLabels(group: Grouping, heat: Heat, rateOf: RateOf): MatrixLabels {
  const { t } = useTranslation();
  const texts = useMemo(() => new LabelCache(t), [t]);
  const allAccounts = useSiblings('account');
  const accounts = useHasOneAccount() || group === 'account' ? null : allAccounts;
  const stream = useSiblings('stream');
  const consumer = useSiblings('consumer');
  return useMemo(
    () => ({
      siblings: { stream, consumer },
      accounts,
      cell: (cell) => texts.cell(cell),
      group: (one) => groupLabel(t, group, one),
      survival: (survival, short) => texts.survival(survival, short),
      value:
        heat === 'role'
          ? null
          : (row, cell) => {
              const value = heatOf(row, cell, heat, rateOf);
              return value === null ? null : heatText(heat, value);
            },
    }),
    [t, texts, stream, consumer, accounts, group, heat, rateOf],
  );
}

/** Caches translations, because looking one up takes longer than drawing it. */
class LabelCache {
  readonly #t: Translate;
  readonly #known = new Map<string, string>();

  constructor(t: Translate) {
    this.#t = t;
  }

  cell(cell: PlacementCell): string {
    return this.#once(`${cell.state} ${cell.only}`, () => cellLabel(this.#t, cell));
  }

  survival(survival: FaultTolerance, short: boolean): string {
    const { kind } = survival;
    const id = kind === 'losses' ? `${survival.more} ${survival.reduced}` : kind;
    return this.#once(`${id} ${short}`, () => faultToleranceLabel(this.#t, survival, short));
  }

  #once(id: string, look: () => string): string {
    const word = this.#known.get(id) ?? look();
    this.#known.set(id, word);
    return word;
  }
}

/** A one-word label. A healthy follower has none. */
function cellLabel(t: Translate, { state, only }: PlacementCell): string {
  if (state === 'follower') return '';
  if (state === 'silent' && only) return t('placement:word.only');
  return t(`placement:word.${state}`);
}

export function heatText(heat: Exclude<Heat, 'role'>, value: number): string {
  switch (heat) {
    case 'bytes':
      return joinValueAndUnit(formatBytesParts(value));
    case 'rate':
      return joinValueAndUnit(formatRateParts(value));
    case 'messages':
    case 'entries':
      return joinValueAndUnit(formatCountParts(Math.round(value)));
  }
}

function groupLabel(t: Translate, group: Grouping, { value }: RowGroup): string {
  switch (group) {
    case '':
      return '';
    case 'size': {
      if (value === null) return t('placement:group.unknownSize');
      const step = Number(value);
      const [from, to] = [sizeSteps[step] ?? 0, sizeSteps[step + 1]];
      if (to === 1) return t('placement:group.empty');
      if (to === undefined) return t('placement:group.larger', { from: formatBytes(from) });
      return from <= 1
        ? t('placement:group.smaller', { to: formatBytes(to) })
        : t('placement:group.between', { from: formatBytes(from), to: formatBytes(to) });
    }
    case 'health':
      return isHealth(value) ? t(`model:health.${value}`) : t('model:health.unknown');
    case 'replicas':
      return value === null ? t('placement:group.unknownReplicas') : `R${value}`;
    case 'leader':
      return value === null ? t('placement:group.noLeader') : fullName(value);
    case 'tag':
      return value === null ? t('placement:group.noTag') : fullName(value);
    case 'cluster':
    case 'account':
      return value === null ? t('placement:group.unknown') : fullName(value);
  }
}

function isHealth(value: string | null): value is Condition {
  return conditions.some((condition) => condition === value);
}

export function faultToleranceLabel(t: Translate, survival: FaultTolerance, short: boolean): string {
  if (survival.kind !== 'losses') return t(`placement:survival.${survival.kind}${short ? 'Short' : ''}`);
  const { more, reduced } = survival;
  if (short) return String(more);
  return t(reduced ? 'placement:survival.more' : 'placement:survival.losses', { count: more });
}
