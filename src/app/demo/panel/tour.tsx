import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PageLink } from './parts.tsx';

const steps = [
  ['meta', paths.meta],
  ['placement', paths.placement],
  ['lag', paths.lag],
  ['stepDown', paths.meta],
  ['create', paths.createStream],
] as const;

/** What to try first. */
export function Tour({ onServers }: { readonly onServers: () => void }) {
  const { t } = useTranslation();
  return (
    <>
      <p className="text-text-2">{t('demo:tour.lead')}</p>
      <ol className="flex list-decimal flex-col gap-4 pl-5">
        {steps.map(([step, to]) => (
          <li key={step}>
            <h3 className="type-strong">{t(`demo:tour.${step}.title`)}</h3>
            <p className="text-text-2">{t(`demo:tour.${step}.body`)}</p>
            <PageLink to={to} label={t(`demo:tour.${step}.link`)} />
          </li>
        ))}
        <li>
          <h3 className="type-strong">{t('demo:tour.replace.title')}</h3>
          <p className="mb-1 text-text-2">{t('demo:tour.replace.body')}</p>
          <Button onClick={onServers}>{t('demo:tour.replace.open')}</Button>
        </li>
      </ol>
    </>
  );
}
