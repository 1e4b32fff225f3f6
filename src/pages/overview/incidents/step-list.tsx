import { consumerPlace } from '#domain/base/ids.ts';
import { fullName } from '#text/name-label.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { useFlows } from '#state/flows.tsx';
import { useHasProvider } from '#state/sign-in/use-tenant.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import type { GuideStep } from '#text/findings/finding-text.ts';
import type { GuideScreen, StepAid } from '#text/findings/guides/guide.ts';
import { hostCommand, type HostKind } from '#text/findings/guides/host-commands.ts';
import { literal } from '#text/literal.ts';
import { withLabel } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { CodeBlock } from '#ui/code-block.tsx';
import { useTranslation } from '#ui/translate.ts';
import { commandMessageKey, targetText } from '#widgets/command-text.ts';
import { HostChoice, useHostKind, useServerNamePrefix } from '#widgets/findings/guides/host-choice.tsx';
import { Name } from '#widgets/name.tsx';
import { RebuildButton } from './rebuild-button.tsx';
import { Section } from './section.tsx';
import { link } from './subject-links.tsx';

const clusterScreens: readonly GuideScreen[] = ['meta', 'topology', 'flows', 'expected'];

/** What to do now, each step with its commands, buttons and links. */
export function StepList({ steps }: { readonly steps: readonly GuideStep[] }) {
  const { t } = useTranslation();
  const isTenant = useHasProvider();
  const host = useHostKind();
  const isOffered = (aid: StepAid) =>
    !isTenant || (aid.kind !== 'host' && !(aid.kind === 'screen' && clusterScreens.includes(aid.screen)));
  const offered = steps.map(({ text, aids }) => ({ text, aids: aids.filter(isOffered) }));
  const hostChoice = offered.some(({ aids }) => aids.some(({ kind }) => kind === 'host')) && <HostChoice />;
  return (
    <Section title={t('incidents:guide.steps')} aside={hostChoice}>
      <ol className="flex list-decimal flex-col gap-3 pl-6 marker:text-text-3">
        {offered.map(({ text, aids }) => (
          <li key={text} data-testid="guide-step">
            {text}
            <Aids aids={aids} host={host} />
          </li>
        ))}
      </ol>
      {isTenant && <p className="text-text-2">{t('incidents:forProvider.some')}</p>}
    </Section>
  );
}

function Aids({ aids, host }: { readonly aids: readonly StepAid[]; readonly host: HostKind }) {
  const { t } = useTranslation();
  const prefix = useServerNamePrefix();
  const inContext = useInContext();
  // With systemd, the command is the same on every host.
  const commands = new Set(
    aids.flatMap((aid) =>
      aid.kind === 'host'
        ? (hostCommand(host, aid.task, aid.server, prefix) ?? [])
        : aid.kind === 'shell'
          ? inContext(aid.text, aid.account)
          : [],
    ),
  );
  const isNamed = aids.filter(({ kind }) => kind === 'repair' || kind === 'rebuild').length > 1;
  return (
    <div className="mt-1.5 flex flex-wrap items-center gap-x-3 gap-y-1.5 empty:hidden">
      {[...commands].map((text) => (
        <div key={text} className="w-full min-w-0">
          <CodeBlock text={text} label={t('incidents:command')} copy={t('ui:copy')} copied={t('ui:copied')} />
        </div>
      ))}
      {aids.map((aid, index) => (
        <Control key={index} aid={aid} isNamed={isNamed} />
      ))}
    </div>
  );
}

/** `isNamed`: there are several buttons, so each names what it acts on. */
function Control({ aid, isNamed }: { readonly aid: StepAid; readonly isNamed: boolean }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { CommandButton, VerifyButton, HandoverButton, ReplaceLink } = useFlows();
  if (aid.kind === 'screen')
    return (
      <a href={paths[aid.screen](cluster)} className={link}>
        {t(`shell:nav.${aid.screen}`)}
      </a>
    );
  if (aid.kind === 'event')
    return (
      <a href={paths.activity(cluster, { event: aid.id })} className={link}>
        {t('shell:nav.activity')}
      </a>
    );
  if (aid.kind === 'page')
    return (
      <a href={paths.subject(cluster, aid.part)} className={link}>
        <Name text={aid.name} />
      </a>
    );
  if (aid.kind === 'failures')
    return (
      <a href={paths.failedOf(cluster, aid.consumer)} className={`${link} wrap-anywhere`}>
        {withLabel(t('failures:title'), fullName(consumerPlace(aid.consumer).name))}
      </a>
    );
  if (aid.kind === 'replace') return ReplaceLink && <ReplaceLink server={targetText(aid.target)} />;
  if (aid.kind === 'verify') return VerifyButton && <VerifyButton streams={[aid.stream]} />;
  if (aid.kind === 'comeBack') return HandoverButton && <HandoverButton task={aid} />;
  if (aid.kind === 'rebuild') return CommandButton && <RebuildButton stream={aid.stream} isNamed={isNamed} />;
  if (aid.kind !== 'repair' || CommandButton === undefined) return null;
  const { command } = aid;
  const name = subjectOf(command).names.at(-1) ?? '';
  const action = t(aid.label ?? `actions:button.${commandMessageKey(command)}`);
  const target = 'stream' in command && 'server' in command ? `${name} / ${command.server}` : name;
  const label = isNamed ? withLabel(literal(target), action) : action;
  return <CommandButton command={command} name={name} label={label} />;
}
