import { useMemo } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { readAsProtobuf, isLikelyProtobuf } from '#domain/messages/protobuf/read-protobuf.ts';
import { type BodyOrigin, typeByRules } from '#domain/messages/protobuf/type-rules.ts';
import { type Result, err } from '#lib/result.ts';
import { useSchemas } from '#state/messages/use-schemas.ts';
import { formatBytes } from '#text/format.ts';
import { shorten, literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Chip } from '#ui/chip.tsx';
import { Select } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';

/** The bytes of a text that is sent as a Protobuf type, or why it cannot be. `null`: it is sent as text. */
export function useEncoded(account: AccountId, type: string, text: string): Result<Uint8Array, string> | null {
  const { t } = useTranslation();
  const { types } = useSchemas(account);
  return useMemo(() => {
    if (type === '') return null;
    if (types === null) return err(t('protobuf:unread'));
    const encoded = types.encode(type, text);
    return encoded.ok ? encoded : err(t('protobuf:send.invalid', { detail: shorten(literal(encoded.error), 300) }));
  }, [t, types, type, text]);
}

interface EncodingFieldProps extends BodyOrigin {
  readonly account: AccountId;
  /** Empty: text. */
  readonly type: string;
  readonly encoded: Result<Uint8Array, string> | null;
  readonly onType: (type: string) => void;
}

/** Chooses whether a typed body is sent as text, or encoded from JSON. An account without schemas has no choice. */
export function EncodingField({ account, type, encoded, onType, ...origin }: EncodingFieldProps) {
  const { t } = useTranslation();
  const { types, rules } = useSchemas(account);
  if (types === null && type === '') return null;
  const ruled = typeByRules(rules, origin);
  const names = [...new Set([...(types?.names ?? []), ...(type === '' ? [] : [type])])];
  const hints = [
    encoded?.ok === true ? t('protobuf:send.size', { size: formatBytes(encoded.value.length) }) : '',
    ruled === null || ruled === type ? '' : t('protobuf:send.ruled', { type: literal(ruled) }),
  ];
  return (
    <Select
      label={t('protobuf:send.label')}
      value={type}
      options={[
        { value: '', label: t('messages:body.forms.text') },
        ...names.map((value) => ({ value, label: literal(value) })),
      ]}
      hint={joinSentences(hints) || undefined}
      error={encoded?.ok === false ? encoded.error : undefined}
      onValue={onType}
    />
  );
}

interface EditAsJsonProps extends BodyOrigin {
  readonly account: AccountId;
  readonly body: Uint8Array;
  readonly onEdit: (type: string, json: string) => void;
}

/** Turns a Protobuf body into JSON to be edited, if it has a type and nothing of it would be lost. */
export function EditAsJson({ account, subject, headers, body, onEdit }: EditAsJsonProps) {
  const { t } = useTranslation();
  const schemas = useSchemas(account);
  const ruled = typeByRules(schemas.rules, { subject, headers });
  const { type, isGuess, json } = useMemo(() => {
    const reading = readAsProtobuf({ ...schemas, rules: [] }, { subject: '', headers: [] }, body, ruled);
    const name = isLikelyProtobuf(reading, body) ? reading.type : null;
    return { ...reading, type: name, json: name === null ? null : (schemas.types?.editable(name, body) ?? null) };
  }, [schemas, ruled, body]);
  if (type === null) return null;
  if (json === null) return <p className="type-small text-text-3">{t('protobuf:send.notEditable')}</p>;
  return (
    <div className="flex flex-wrap items-center gap-2">
      <Button size="small" onClick={() => onEdit(type, json)}>
        {t('protobuf:send.edit')}
      </Button>
      <Name text={type} className="type-mono text-text-2" />
      {isGuess && <Chip tone="warn">{t('protobuf:guess')}</Chip>}
    </div>
  );
}
