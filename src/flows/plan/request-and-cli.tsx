import { accountOf } from '#domain/actions/commands/account-of.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { backupCommands } from '#domain/backups/commands.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { literal } from '#text/literal.ts';
import { CodeBlock } from '#ui/code-block.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Fold } from './fold.tsx';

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
    <Fold open={isByHand} title={t(isByHand ? 'backup:toolTitle' : 'actions:requestAndCli')}>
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
    </Fold>
  );
}

/** The `nats` CLI prompts for the quorum of a rescue, so the label states it. */
function cliLabel(t: Translate, effect: Plan['effect']): string {
  return effect.kind === 'quorumLowers' ? t('actions:cliQuorum', { need: effect.need }) : t('actions:cli');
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
