import type { ConnectProblem } from '#domain/session/access/errors.ts';
import { WallMessage } from '#pages/wall/wall-message.tsx';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { ownWall } from '#state/service/service-request.ts';
import type { AccessDenial } from '#state/sign-in/service-access.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, joinSentences } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import type { Interruption } from './condition.ts';
import type { WallCondition } from './use-condition.ts';

/** What is wrong and what the wall does about it. */
export function reasonText(t: Translate, interruption: Interruption): string {
  return joinSentences([t(`wall-status:reason.${interruption}`), nextStep(t, interruption)]);
}

function nextStep(t: Translate, interruption: Interruption): string {
  if (interruption === 'otherVersion') return t('wall-status:next.reload');
  return interruption === 'unknownCluster' ? t('wall-status:next.address') : t('wall-status:next.retry');
}

/** The problems whose titles name the server's URL, which the service does not tell a wall. */
const aboutUrl = [
  'unreachable',
  'portClosed',
  'unknownHost',
  'timedOut',
  'notClientPort',
  'tlsNotOffered',
  'handshakeFirst',
  'handshakeNotFirst',
  'unknownCa',
  'selfSigned',
  'certificateUnfit',
  'certificateName',
  'certificateDates',
  'clientCertificateMissing',
  'clientCertificateRejected',
] as const;

export function problemText(t: Translate, { code, cause, url }: ConnectProblem): string {
  const reason = cause ?? code;
  const withoutUrl = url === null ? aboutUrl.find((one) => one === reason) : undefined;
  if (withoutUrl !== undefined) return t(`wall-status:withoutUrl.${withoutUrl}`);
  return t(`problems:connect.${reason}.title`, { url: literal(url ?? '') });
}

interface NoDataProps {
  readonly condition: WallCondition;
  readonly problem: ConnectProblem | null;
  readonly notices: readonly string[];
}

/** Shown while the wall has nothing to draw. */
export function NoData({ condition: { interruption, data }, problem: own, notices }: NoDataProps) {
  const { t } = useTranslation();
  const { home } = useEngine();
  const reported = useStatus()?.problem ?? null;
  if (interruption === null) return <WallMessage tone="unknown" title={t('wall-status:connecting')} lines={notices} />;
  const problem = interruption === 'cluster' ? (own ?? reported) : null;
  const lines = [
    reasonText(t, interruption),
    problem && problemText(t, problem),
    data && t('wall-status:lastData', { time: formatMoment(data.asOf) }),
    home === 'worker' && interruption === 'rejected' ? t('wall-status:otherUser') : null,
  ];
  return <WallMessage tone="warn" title={t('wall-status:notLive')} lines={lines.filter((line) => line !== null)} />;
}

/** The service does not let this screen in. */
export function Denied({ denial }: { readonly denial: AccessDenial }) {
  const { t } = useTranslation();
  const kind = denialKind(denial);
  return (
    <WallMessage
      tone="warn"
      title={t(`wall-status:denial.${kind}.title`)}
      lines={[t(`wall-status:denial.${kind}.next`)]}
    />
  );
}

/** Without `wall=` in its address, a wall uses the sign-in of a person. */
function denialKind(denial: AccessDenial) {
  if (denial === 'codeRejected') return 'usedAddress';
  if (denial === 'revoked') return denial;
  return ownWall() === null ? 'person' : 'notSignedIn';
}
