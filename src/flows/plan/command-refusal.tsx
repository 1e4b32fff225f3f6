import { accountOf } from '#domain/actions/commands/account-of.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { isBackupObstacle, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { isCopyRisk } from '#domain/actions/preconditions/copy-risk.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useMoreAccessHref } from '#state/sign-in/use-more-access.ts';
import { literal } from '#text/literal.ts';
import { formatList, formatMoment } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { AccountSignIn } from '#flows/access/account-sign-in.tsx';
import { lacksAccess } from '#flows/blocked.ts';
import { CopyRiskRefusal } from '#flows/copy-risk-notices.tsx';
import { PlanRefusal } from './plan-answer.tsx';

/** Says why a command is refused, with the sign-in to its account where that would help. */
export function CommandRefusal({ plan, reason }: { readonly plan: Plan; readonly reason: RefusalReason }) {
  const { t } = useTranslation();
  const { command, granted } = plan;
  const moreAccess = useMoreAccessHref();
  const account = accountOf(command);
  // A restore needs the account's own connection.
  const alternative = command.kind === 'streamRestore' ? undefined : 'import';
  const hasTenantWording = moreAccess === null && (reason === 'noAccess' || reason === 'tooFewServers');
  if ((isCopyRisk(reason) || isBackupObstacle(reason)) && 'stream' in command)
    return <CopyRiskRefusal risk={reason} stream={command.stream} />;
  return (
    <PlanRefusal reason={t(hasTenantWording ? `rights:${reason}` : `refusals:${reason}`)}>
      {reason === 'granted' && granted !== undefined && (
        <p>
          {t(`effects:granted.${granted.to}`, { server: literal(granted.server), time: formatMoment(granted.since) })}
        </p>
      )}
      {'stream' in command && causedByPeers.includes(reason) && <MissingPeers stream={command.stream} />}
      {lacksAccess(reason) && account !== null && <AccountSignIn isMain account={account} alternative={alternative} />}
    </PlanRefusal>
  );
}

const causedByPeers: readonly RefusalReason[] = [
  'noLeader',
  'leaderSilent',
  'noOtherMember',
  'noSpareVote',
  'noQuorum',
  'othersIncomplete',
  'notReported',
];

/** Names the servers whose return would lift the refusal. */
function MissingPeers({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const missing = (useStream(stream)?.replicas ?? []).flatMap(({ server, presence }) =>
    server !== null && isNotResponding(presence) ? [literal(server)] : [],
  );
  return missing.length > 0 && <p>{t('streams:unblock', { servers: formatList(missing) })}</p>;
}
