import type { ExpectedAsset, ExpectedState } from '#domain/actions/expected/rows.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { Disappearance } from '#domain/cluster/diagnosis/expected/deviation.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { literal } from '#text/literal.ts';
import { formatList, formatMoment } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';

export const stateMarks: Readonly<Record<ExpectedState, HealthMark>> = {
  missing: 'crit',
  changed: 'warn',
  retired: 'unknown',
  unknown: 'unknown',
  new: 'busy',
  matching: 'ok',
};

export function kindOf({ stream, consumer }: ExpectedAsset) {
  return consumer === null ? (bucketOf(streamPlace(stream).name)?.kind ?? 'stream') : 'consumer';
}

/** `ORDERS`, or `ORDERS / billing`. */
export function nameOf({ stream, consumer }: ExpectedAsset): string {
  const { name } = streamPlace(stream);
  return consumer === null ? name : `${name} / ${consumer}`;
}

/** When and by whom it was deleted, as a sentence. */
export function goneText(t: Translate, { how, at, client }: Disappearance): string {
  const time = formatMoment(at);
  if (how !== 'deleted') return t(`expected:gone.${how}`, { time });
  if (client === null) return t('activity:deleted.anonymously', { time });
  const { name, user, address } = client;
  const parts = [
    name === null ? null : literal(name),
    user === null ? null : t('activity:deleted.user', { user: literal(user) }),
    address === null ? null : literal(address),
  ].filter((part) => part !== null);
  return t('activity:deleted.by', { time, client: formatList(parts, 'comma') });
}

export function valueText(t: Translate, value: string | null): string {
  return value === null ? t('activity:detail.unset') : literal(value);
}

/** What is wrong, in one line. */
export function detailText(t: Translate, { gone, changes }: ExpectedAsset): string {
  if (gone) return goneText(t, gone);
  const texts = changes.map(({ field, from, to }) =>
    t('activity:detail.change', { field: literal(field), from: valueText(t, from), to: valueText(t, to) }),
  );
  return formatList(texts, 'comma');
}
