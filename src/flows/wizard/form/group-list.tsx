import type { FieldGroup } from '#domain/config/schema/field.ts';
import { Button } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { FieldControl } from './field-control.tsx';
import { useFormFrame } from './frame.tsx';
import { LockedFields } from './locked-fields.tsx';

interface GroupListProps {
  /** Fields shown on another step. They appear here only in search results. */
  readonly elsewhere: ReadonlySet<string>;
  readonly search: string;
  readonly onSearch: (text: string) => void;
}

/** Lists all other fields by group. The search matches a field's label, help text and JSON name. */
export function GroupList({ elsewhere, search: text, onSearch: setText }: GroupListProps) {
  const { t } = useTranslation();
  const { fields, texts } = useFormFrame();
  const wanted = text.trim().toLowerCase();
  const found = Object.entries(fields).filter(([field, shape]) => {
    if (wanted === '') return !elsewhere.has(field);
    return [texts.label(field), texts.help(field), shape.wire].some((word) => word.toLowerCase().includes(wanted));
  });
  const groups = [...new Set(found.map(([, { group }]) => group))];
  return (
    <div className="flex min-w-0 flex-col gap-4">
      <div className="flex flex-wrap items-center gap-3">
        <FilterField label={t('wizard:search')} value={text} onValue={setText} />
        <span role="status" className="text-text-3">
          {t('wizard:searchHits', { count: found.length })}
        </span>
      </div>
      {found.length === 0 ? (
        <EmptyState
          title={t('wizard:searchNone', { text: text.slice(0, 40) })}
          action={<Button onClick={() => setText('')}>{t('wizard:searchClear')}</Button>}
        />
      ) : (
        groups.map((group: FieldGroup) => (
          <Panel key={group} title={t(`wizard:group.${group}`)}>
            <FieldGrid
              isFound={wanted !== ''}
              fields={found.filter(([, shape]) => shape.group === group).map(([field]) => field)}
            />
          </Panel>
        ))
      )}
    </div>
  );
}

/** Lays out controls side by side where there is room. What is locked is folded below them, unless it was searched for. */
export function FieldGrid({
  fields: shown,
  isFound = false,
}: {
  readonly fields: readonly string[];
  readonly isFound?: boolean;
}) {
  const { fields, locks } = useFormFrame();
  const locked = shown.filter((field) => locks.has(field));
  return (
    <div className="flex flex-col gap-4">
      <div data-fields="" className="grid gap-x-6 gap-y-4 empty:hidden @xl:grid-cols-2">
        {shown
          .filter((field) => !locks.has(field))
          .map((field) => (
            <div key={field} className={wide.has(fields[field]?.kind ?? '') ? 'min-w-0 @xl:col-span-2' : 'min-w-0'}>
              <FieldControl field={field} />
            </div>
          ))}
      </div>
      {locked.length > 0 && <LockedFields fields={locked} isOpen={isFound} />}
    </div>
  );
}

const wide: ReadonlySet<string> = new Set(['subjects', 'part', 'parts', 'entries']);
