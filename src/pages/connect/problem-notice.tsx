import type { ConnectProblem } from '#domain/session/access/errors.ts';
import { literal } from '#text/literal.ts';
import { Message } from '#ui/message.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ManualLink } from '#widgets/manual-link.tsx';
import { problemConfig, type PageFacts } from './problem-config.ts';

/** Explains a failed connection: what happened, why and what to do. With `page`, also the configuration that fixes it. */
export function ProblemNotice({ problem, page }: { readonly problem: ConnectProblem; readonly page?: PageFacts }) {
  const { t } = useTranslation();
  const { code, cause = code, detail } = problem;
  const url = problem.url ?? page?.url ?? '';
  const config = page === undefined ? null : problemConfig(code, page, detail);
  return (
    <div data-problem={code}>
      <Notice
        tone="crit"
        announce
        title={t(`problems:connect.${cause}.title`, { url })}
        {...(config === null
          ? {}
          : {
              code: { text: config, label: t('connect:config'), copy: t('ui:copy'), copied: t('ui:copied') },
            })}
      >
        <p>{t(`problems:connect.${cause}.why`)}</p>
        {detail !== null && detail !== '' && (
          <p className="text-text-3">
            <Message
              id="connect:detail"
              elements={{ detail: <span className="type-mono wrap-anywhere text-text">{literal(detail)}</span> }}
            />
          </p>
        )}
        <p>{t(`problems:connect.${cause}.next`)}</p>
        <ManualLink section="troubleshooting" className="self-start" />
      </Notice>
    </div>
  );
}
