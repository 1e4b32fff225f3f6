import type { SequenceProgress } from '#state/actions/use-sequence.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Says that a run goes on without its panel, or why this page cannot show it. */
export function RunNotice({ run }: { readonly run: SequenceProgress | null }) {
  const { t } = useTranslation();
  if (run?.trouble) return <Notice tone="warn" title={t(`runs:trouble.${run.trouble}`)} announce />;
  return run?.ended === false && <p className="text-text-2">{t('runs:goesOn')}</p>;
}
