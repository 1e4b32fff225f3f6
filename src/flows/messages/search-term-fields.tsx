import { maxSearchTextLength } from '#domain/messages/reading/message-search.ts';
import { literal, shorten } from '#text/literal.ts';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { SearchDraft } from './use-search-terms.ts';

const kinds = ['text', 'json', 'protobuf'] as const;

/** The cells of the search form that say what to find: a text, or a field and its value. */
export function SearchTermFields({ draft }: { readonly draft: SearchDraft }) {
  const { t } = useTranslation();
  const { typed, change, schemas, fault } = draft;
  const { kind, text, path, type } = typed;
  const lengthError = (value: string) =>
    value.length > maxSearchTextLength ? t('messages:find.tooLong', { max: maxSearchTextLength }) : undefined;
  const faultText =
    fault === null
      ? undefined
      : t(`messages:find.fault.${fault.kind}`, {
          name: literal(fault.name),
          known: shorten(literal(fault.known.join(', ')), 200),
        });
  const isValueFault = fault?.kind === 'value' || fault?.kind === 'enumValue';
  const example = kind === 'protobuf' && type === '' ? 'numbers' : 'names';
  return (
    <>
      <Select
        label={t('messages:find.by')}
        value={kind}
        options={kinds.map((value) => ({ value, label: t(`messages:find.kinds.${value}`) }))}
        onValue={(chosen) => change({ kind: chosen })}
      />
      {kind === 'protobuf' && (
        <div className="@3xl:col-span-4 @3xl:max-w-md">
          <Select
            label={t('protobuf:type')}
            value={type}
            options={[
              { value: '', label: t('protobuf:numbers') },
              ...(schemas.types?.names ?? []).map((value) => ({ value, label: literal(value) })),
            ]}
            onValue={(chosen) => change({ type: chosen })}
          />
        </div>
      )}
      {kind !== 'text' && (
        <div className={kind === 'protobuf' ? '@3xl:col-span-2' : undefined}>
          <TextField
            mono
            label={t('messages:find.field')}
            placeholder={t(`messages:find.example.${example}`)}
            value={path}
            error={lengthError(path) ?? (isValueFault ? undefined : faultText)}
            onChange={(event) => change({ path: event.target.value })}
          />
        </div>
      )}
      <div className={{ text: '@3xl:col-span-2', json: 'col-span-2 @3xl:col-span-1', protobuf: undefined }[kind]}>
        <TextField
          mono
          label={t(kind === 'text' ? 'messages:find.text' : 'messages:find.value')}
          value={text}
          error={lengthError(text) ?? (isValueFault && text !== '' ? faultText : undefined)}
          onChange={(event) => change({ text: event.target.value })}
        />
      </div>
    </>
  );
}
