import type { ConnectProblem, ConnectProblemCode } from '#domain/session/access/errors.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { literal } from '#text/literal.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

/** The advice for the other problems is about the system account, or ends in a sample of configuration. */
const withAdvice: readonly ConnectProblemCode[] = ['invalidUrl', 'mixedContent', 'blockedByPolicy', 'badCredentials'];

interface ConnectionProblemProps {
  readonly problem: ConnectProblem;
  readonly hasConnected?: boolean;
}

/** Why there is no connection to the NATS servers of a system. */
export function ConnectionProblem({ problem, hasConnected = false }: ConnectionProblemProps) {
  const { t } = useTranslation();
  const isBrowser = useEngine().home === 'worker';
  const { code, cause = code, url, detail } = problem;
  if (hasConnected && cause === 'unreachable')
    return (
      <Notice tone="warn" announce title={t('streaming:lost.title')}>
        {t('streaming:lost.next')}
      </Notice>
    );
  return (
    <div data-problem={code} className="wrap-anywhere">
      <Notice tone="warn" announce title={t(`problems:connect.${cause}.title`, { url: literal(url ?? '') })}>
        <p>{t(`problems:connect.${cause}.why`)}</p>
        {detail !== null && detail !== '' && <p>{t('connect:detail', { detail: literal(detail) })}</p>}
        {(cause !== code || withAdvice.includes(code)) && <p>{t(`problems:connect.${cause}.next`)}</p>}
        {code === 'unreachable' && isBrowser && <p>{t('streaming:form.noWebSocket')}</p>}
      </Notice>
    </div>
  );
}
