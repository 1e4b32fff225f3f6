import type { Effect } from '#domain/actions/commands/command.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import { readConsumerConfig } from '#domain/config/consumer/wire.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { parseJsonText } from '#domain/config/schema/json-text.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { literal, shorten } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';
import { describeConfigValue } from '#flows/wizard/config-value-text.ts';
import { consumerFormTexts } from '#flows/wizard/consumer/consumer-form-text.ts';
import { FieldTable } from '#flows/wizard/field-table.tsx';
import { streamFormTexts } from '#flows/wizard/stream/stream-form-text.ts';

/** Maximum characters shown of the value of an unknown field. */
const maxValueLength = 120;

/** The settings that an update changes, with the labels and units of the editor. */
export function SettingChanges({ effect }: { readonly effect: Effect }) {
  const { t } = useTranslation();
  if ((effect.kind !== 'streamChanges' && effect.kind !== 'consumerChanges') || effect.changes.length === 0)
    return null;
  const isStream = effect.kind === 'streamChanges';
  const fields: ConfigFields = isStream ? streamFields : consumerFields;
  const texts = isStream ? streamFormTexts(t) : consumerFormTexts(t);
  const rows = effect.changes.map(({ field: wire, before, after }) => {
    const [field, shape] = Object.entries(fields).find(([, one]) => one.wire === wire) ?? [];
    const cells = [before, after].map((json) => {
      const raw = json === null ? t('wizard:review.none') : literal(shorten(json, maxValueLength));
      const parsed = parseJsonText(json === null ? '{}' : `{${JSON.stringify(wire)}:${json}}`);
      if (field === undefined || shape === undefined || !parsed.ok) return raw;
      const { config, misread } = (isStream ? readStreamConfig : readConsumerConfig)(parsed.value);
      const value: unknown = new Map(Object.entries(config)).get(field);
      return misread.length > 0 ? raw : describeConfigValue(t, texts, field, shape, value);
    });
    return { field: wire, label: field === undefined ? literal(wire) : texts.label(field), cells };
  });
  const heads = [t('wizard:review.field'), t('wizard:review.before'), t('wizard:review.after')];
  return <FieldTable id="setting-changes" heads={heads} rows={rows} />;
}
