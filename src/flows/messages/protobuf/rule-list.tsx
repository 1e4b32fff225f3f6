import { X } from 'lucide-react';
import { useState } from 'react';
import { type TypeRule, maxTypeRules } from '#domain/messages/protobuf/schemas.ts';
import { isValidRule } from '#domain/messages/protobuf/type-rules.ts';
import { ok } from '#lib/result.ts';
import type { AccountSchemas } from '#state/messages/use-schemas.ts';
import { literal } from '#text/literal.ts';
import { withLabel } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { Select, TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import type { SchemaChanges } from './use-schema-change.tsx';

interface RuleListProps {
  readonly schemas: AccountSchemas;
  readonly changes: SchemaChanges;
  /** Fills the form. */
  readonly proposed: TypeRule | undefined;
}

const noRule: TypeRule = { by: 'subject', match: '', type: '' };

const keyOf = ({ by, match }: TypeRule) => `${by} ${match}`;

/** Lists an account's rules, and adds and removes them. A new rule comes first, so that it applies at once. */
export function RuleList({ schemas: { rules, types }, changes: { change, refused }, proposed }: RuleListProps) {
  const { t } = useTranslation();
  const [typed, setTyped] = useState(proposed ?? noRule);
  const rule = { ...typed, match: typed.match.trim() };
  const names = types?.names ?? [];
  const without = (gone: TypeRule) => rules.filter((one) => keyOf(one) !== keyOf(gone));
  const store = (next: readonly TypeRule[]) => change(() => Promise.resolve(ok({ rules: next })));
  const isFull = without(rule).length >= maxTypeRules;
  const fault = isFull
    ? t('protobuf:rules.full', { max: maxTypeRules })
    : isValidRule(rule)
      ? undefined
      : t(`protobuf:rules.invalid.${rule.by}`);
  const add = async () => {
    if (await store([rule, ...without(rule)])) setTyped({ ...noRule, by: rule.by });
  };
  return (
    <section className="flex flex-col gap-2">
      <h3 className="type-label text-text-3">{t('protobuf:rules.title')}</h3>
      <p className="text-text-2">{t('protobuf:rules.lead')}</p>
      <form
        noValidate
        className="grid grid-cols-[8rem_minmax(0,1fr)] items-start gap-2"
        onSubmit={(event) => event.preventDefault()}
      >
        <Select
          label={t('protobuf:rules.by')}
          value={typed.by}
          options={(['subject', 'header'] as const).map((value) => ({ value, label: t(`protobuf:rules.${value}`) }))}
          onValue={(by) => setTyped({ ...typed, by })}
        />
        <TextField
          mono
          label={t(`protobuf:rules.match.${typed.by}`)}
          value={typed.match}
          onChange={({ target }) => setTyped({ ...typed, match: target.value })}
        />
        <div className="col-span-2 flex items-end gap-2 *:first:flex-1">
          <Select
            label={t('protobuf:type')}
            value={typed.type}
            options={[
              { value: '', label: t(typed.by === 'header' ? 'protobuf:rules.named' : 'protobuf:rules.choose') },
              ...names.map((value) => ({ value, label: literal(value) })),
            ]}
            onValue={(type) => setTyped({ ...typed, type })}
          />
          <Button type="submit" look="primary" className="h-8" refused={refused ?? fault} onClick={() => void add()}>
            {t('protobuf:rules.add')}
          </Button>
        </div>
        {typed.match !== '' && fault !== undefined && <p className="type-small col-span-2 text-text-2">{fault}</p>}
      </form>
      <ol className="divide-y divide-line empty:hidden">
        {rules.map((one) => (
          <li key={keyOf(one)} data-testid="type-rule" className="flex items-center gap-2 py-1">
            <div className="mr-auto flex min-w-0 flex-col">
              <Name text={withLabel(t(`protobuf:rules.${one.by}`), one.match)} />
              <Name text={one.type || t('protobuf:rules.named')} className="type-small text-text-2" />
            </div>
            <IconButton
              label={t('protobuf:rules.remove', { match: fullName(one.match) })}
              disabled={refused !== undefined}
              onClick={() => void store(without(one))}
            >
              <X size={14} aria-hidden />
            </IconButton>
          </li>
        ))}
      </ol>
    </section>
  );
}
