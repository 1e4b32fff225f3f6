import type { MessageListItem } from '#domain/messages/reading/messages.ts';
import { literalContent } from '#text/literal.ts';
import { Chip } from '#ui/chip.tsx';
import { useTranslation } from '#ui/translate.ts';
import { markClass } from '#widgets/messages/marked.tsx';

const oneLine = (text: string) => literalContent(text.replace(/\s+/g, ' '));

/** What a search found, marked within the text around it. */
export function MatchText({ match }: { readonly match: NonNullable<MessageListItem['match']> }) {
  const { t } = useTranslation();
  return (
    <>
      {match.isInHeaders === true && (
        <span className="mr-2">
          <Chip>{t('messages:find.header')}</Chip>
        </span>
      )}
      <bdi className="type-mono text-text-2">
        {oneLine(match.before)}
        <mark className={markClass}>{oneLine(match.found)}</mark>
        {oneLine(match.after)}
      </bdi>
    </>
  );
}
