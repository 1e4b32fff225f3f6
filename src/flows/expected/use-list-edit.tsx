import { useState, type ReactNode } from 'react';
import type { EditRefusal, ListEdit } from '#domain/actions/expected/edit.ts';
import { useEditExpected } from '#state/cluster/use-expected.ts';
import { literal } from '#text/literal.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

interface ListEditing {
  /** Resolves with whether the list was changed. */
  readonly run: (edit: ListEdit) => Promise<boolean>;
  /** For a button's `refused`. */
  readonly busy: string | undefined;
  /** Says why the last edit was refused. */
  readonly notice: ReactNode;
}

export function useListEdit(): ListEditing {
  const { t } = useTranslation();
  const send = useEditExpected();
  const [last, setLast] = useState<EditRefusal | 'running' | null>(null);
  return {
    run: async (edit) => {
      setLast('running');
      const refusal = await send(edit);
      setLast(refusal);
      return refusal === null;
    },
    busy: last === 'running' ? t('expected:saving') : undefined,
    notice: last !== null && last !== 'running' && (
      <Notice announce tone="warn" title={t('expected:refused.title')}>
        {'name' in last
          ? t(`expected:refused.${last.reason}`, { name: literal(last.name) })
          : t(`expected:refused.${last.reason}`)}
      </Notice>
    ),
  };
}
