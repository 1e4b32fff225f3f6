import type { HomelessStream } from '#domain/actions/maintenance/replacement.ts';
import type { StayReason } from '#domain/actions/evacuation/evacuation.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinSentences } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import { useTranslation } from '#ui/translate.ts';

/** Why a server is missing, and what it must be like. */
export function AddServer({ homeless }: { readonly homeless: readonly HomelessStream[] }) {
  const { t } = useTranslation();
  const reasons = new Set(homeless.flatMap(({ why }) => describeNeed(t, why) ?? []));
  return (
    <div data-testid="add-server" className="flex max-w-prose flex-col gap-2">
      <p>{joinSentences([t('replace:add.why', { count: homeless.length }), ...reasons])}</p>
      <p>{t('replace:add.how')}</p>
    </div>
  );
}

function describeNeed(t: Translate, why: StayReason): string | null {
  if (why.kind === 'tags') return t('replace:add.tags', { tags: formatList(why.tags.map(literal)) });
  return why.kind === 'uniqueTag' || why.kind === 'noRoom' ? t(`replace:add.${why.kind}`) : null;
}
