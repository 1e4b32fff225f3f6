import { accountOf } from '#domain/actions/commands/account-of.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { isBackupObstacle, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { isCopyRisk } from '#domain/actions/preconditions/copy-risk.ts';
import { backupCommands } from '#domain/backups/commands.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useMoreAccessHref } from '#state/sign-in/use-more-access.ts';
import { literal } from '#text/literal.ts';
import { formatList, formatMoment } from '#text/locale.ts';
import { CodeBlock } from '#ui/code-block.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { MoreAccessLink } from '#widgets/coverage.tsx';
import { Status } from '#widgets/status.tsx';
import { AccountSignIn } from './access/account-sign-in.tsx';
import { MissingAccess } from './access/missing-access.tsx';
import { isBlocked, lacksAccess } from './blocked.ts';
import { ConsequenceTable } from './consequence-table.tsx';
import { CopyRiskNotice, DetourNotice } from './copy-risk-notices.tsx';
import { describeEffect } from './effect-text.ts';
import { ReplaceInstead } from './replacement/replace-instead.tsx';
import { VerifyFirst } from './verification/verify-first.tsx';

/** Shows a command's consequences and the checks made. The exact request is folded. */
export function PlanView({ plan }: { readonly plan: Plan }) {
  const { t } = useTranslation();
  const { permit, effect } = plan;
  const nameOf = useAccountNames();
  if (permit.kind === 'refused' && isBlocked(plan))
    return (
      <>
        <Refused plan={plan} reason={permit.reason} />
        {plan.command.kind === 'streamPeerRemove' && <ReplaceInstead server={plan.command.server} />}
        {permit.reason === 'leaderDamaged' && <VerifyFirst plans={[plan]} />}
      </>
    );
  return (
    <div className="flex flex-col gap-3">
      {permit.kind === 'refused' && <Refused plan={plan} reason={permit.reason} />}
      {plan.backsUp && permit.kind === 'allowed' && <p>{t('moves:backup.first')}</p>}
      {plan.detour && <DetourNotice />}
      <ConsequenceTable
        consequences={describeEffect(t, plan, nameOf)}
        lost={effect.kind === 'serverGoes' ? effect.lost : []}
      />
      {effect.kind === 'serverGoes' && <UnreadAccounts names={effect.unknownAccounts} />}
      {permit.kind === 'allowed' && <Checked plan={plan} />}
      <VerifyFirst plans={[plan]} />
      <RequestAndCli plan={plan} isByHand={permit.kind === 'refused' && isBackupObstacle(permit.reason)} />
    </div>
  );
}

/** `isByHand`: Conclave cannot take the backup, so the commands are the way. */
export function RequestAndCli({ plan, isByHand }: { readonly plan: Plan; readonly isByHand: boolean }) {
  const { t } = useTranslation();
  const { command, permit, effect, request, cli, olderCli = '' } = plan;
  const inContext = useInContext();
  const account = accountOf(command);
  const over = literal(useAccountNames()(request?.over ?? ''));
  const sent =
    request === null || plan.detour !== undefined || isByHand
      ? ''
      : [request.subject.join('.'), request.body].filter((part) => part !== '').join('\n');
  if (sent === '' && cli === '') return null;
  const canBackUp = permit.kind === 'allowed' || permit.reason !== 'backupInMemory';
  return (
    <details open={isByHand}>
      <summary className="py-0.5 text-text-2">{t(isByHand ? 'backup:toolTitle' : 'actions:requestAndCli')}</summary>
      <div className="flex flex-col gap-3 pt-2">
        {sent !== '' && (
          <Request
            label={request?.over === undefined ? t('actions:request') : t('actions:requestOver', { account: over })}
            text={sent}
          />
        )}
        {plan.backsUp && canBackUp && 'stream' in command && (
          <Request
            label={t('moves:backup.byHand')}
            text={inContext(backupCommands(streamPlace(command.stream)).backup, account)}
          />
        )}
        {cli !== '' && <Request label={cliLabel(t, effect)} text={inContext(cli, account)} />}
        {olderCli !== '' && <Request label={t('actions:cliOlder')} text={inContext(olderCli, account)} />}
      </div>
    </details>
  );
}

/** The `nats` CLI prompts for the quorum of a rescue, so the label states it. */
function cliLabel(t: Translate, effect: Plan['effect']): string {
  return effect.kind === 'quorumLowers' ? t('actions:cliQuorum', { need: effect.need }) : t('actions:cli');
}

/** Shows why the command is refused, with the sign-in to its account where that would help. */
function Refused({ plan, reason }: { readonly plan: Plan; readonly reason: RefusalReason }) {
  const { t } = useTranslation();
  const { command, granted } = plan;
  const moreAccess = useMoreAccessHref();
  const account = accountOf(command);
  // A restore needs the account's own connection.
  const alternative = command.kind === 'streamRestore' ? undefined : 'import';
  const hasTenantWording = moreAccess === null && (reason === 'noAccess' || reason === 'tooFewServers');
  if (reason === 'needsSystemUser' || reason === 'serversUnknown')
    return <Notice tone="warn" title={t(`refusals:${reason}`)} actions={<MoreAccessLink href={moreAccess} />} />;
  if (reason === 'granted' && granted !== undefined)
    return (
      <Notice tone="warn" title={t('refusals:granted')}>
        {t(`effects:granted.${granted.to}`, { server: literal(granted.server), time: formatMoment(granted.since) })}
      </Notice>
    );
  if ((isCopyRisk(reason) || isBackupObstacle(reason)) && 'stream' in command)
    return <CopyRiskNotice risk={reason} stream={command.stream} />;
  return (
    <Notice
      tone="warn"
      title={t(hasTenantWording ? `rights:${reason}` : `refusals:${reason}`)}
      {...(lacksAccess(reason) && account !== null
        ? { actions: <AccountSignIn account={account} alternative={alternative} /> }
        : {})}
    >
      {'stream' in command && causedByPeers.includes(reason) ? <MissingPeers stream={command.stream} /> : undefined}
    </Notice>
  );
}

/** With access, the plan can say what these accounts lose. */
function UnreadAccounts({ names }: { readonly names: readonly string[] }) {
  const unread = useCluster()?.accounts.filter(({ name, access }) => access === 'none' && names.includes(name)) ?? [];
  return <MissingAccess accounts={unread.map(({ id }) => id)} />;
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
  return missing.length > 0 && t('streams:unblock', { servers: formatList(missing) });
}

/** Lists the conditions behind the permit. They are checked again just before sending. */
function Checked({ plan }: { readonly plan: Plan }) {
  const { t } = useTranslation();
  const texts = describeChecks(t, plan);
  if (texts.length === 0) return null;
  return (
    <div className="flex flex-col gap-1 [&_.truncate]:whitespace-normal">
      <h3 className="type-label text-text-3">{t('actions:preflight.title')}</h3>
      {texts.map((word) => (
        <Status key={word} mark="ok" word={word} />
      ))}
      {plan.isByLeader && <Status mark="unknown" word={t('model:coverage.unchecked')} />}
    </div>
  );
}

function describeChecks(t: Translate, { basis, effect }: Plan): readonly string[] {
  const leads = basis.leader === null ? [] : [t('actions:preflight.leader', { leader: literal(basis.leader) })];
  if (effect.kind === 'leaderChanges')
    return [...leads, t('actions:preflight.successors', { count: effect.candidates.length })];
  if (effect.kind === 'copyGoes')
    return [...leads, t('actions:preflight.eligible', { count: effect.candidates.length })];
  return effect.kind === 'replicasChange' && effect.to > effect.from
    ? [...leads, t('actions:preflight.eligible', { count: effect.candidates.length })]
    : leads;
}

function Request({ label, text }: { readonly label: string; readonly text: string }) {
  const { t } = useTranslation();
  return (
    <div className="flex flex-col gap-1">
      <h3 className="type-label text-text-3">{label}</h3>
      <CodeBlock text={text} label={label} copy={t('ui:copy')} copied={t('ui:copied')} />
    </div>
  );
}
