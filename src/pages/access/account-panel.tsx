import type { AdvisoryCoverage } from '#domain/actions/audit/advisory-coverage.ts';
import {
  isDefaultAccount,
  routeOf,
  type AccessProbe,
  type AccountConnectionInfo,
  type AccountReachability,
} from '#domain/session/access/account-route.ts';
import { accessSnippet, disableAnonymousSnippet, type AccessPart } from '#domain/session/access/snippet.ts';
import { useAdvisoryCoverage } from '#state/cluster/use-activity.ts';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { useFlows } from '#state/flows.tsx';
import { useLevel } from '#state/sign-in/use-level.ts';
import { useMissingRole } from '#state/sign-in/use-person.ts';
import { unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatMoment } from '#text/locale.ts';
import { CodeBlock } from '#ui/code-block.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { RouteStatus } from './route-status.tsx';
import { renderPublishPermissions } from './user-panel.tsx';

export interface AccountPanelProps {
  readonly reach: AccountReachability;
  readonly pattern: string;
  /** The account's name or id, whichever a new import should use. */
  readonly prefix: string;
}

/** Shows how an account is reached, the probes that determined this, and how to grant access. */
export function AccountPanel({ reach, pattern, prefix }: AccountPanelProps) {
  const { t } = useTranslation();
  const { AccountActions } = useFlows();
  const role = useMissingRole('connectAccount');
  // An ordinary user's connection is the main one, and there is no system account to import into.
  const level = useLevel();
  const route = routeOf(reach);
  const { id, name, own, probes, domain } = reach;
  const coverage = useAdvisoryCoverage().find(({ account }) => account === id) ?? { account: id, state: 'unknown' };
  const isHeard = coverage.state === 'received' || coverage.state === 'paused';
  // What arrives over the account's own connection says nothing about imports.
  const lacksAdvisories = coverage.state === 'missing' || (route.kind !== 'prefix' && (own !== null || !isHeard));
  const parts: readonly AccessPart[] = [
    ...(route.kind === 'prefix' ? [] : (['api'] as const)),
    ...(lacksAdvisories ? (['advisories'] as const) : []),
  ];
  return (
    <Panel
      title={<Name text={name} />}
      {...(id === name ? {} : { meta: literal(id) })}
      right={<RouteStatus reach={reach} />}
    >
      <div className="flex flex-col gap-4" data-testid="account-access" data-route={route.kind}>
        <p>{t(`access:why.${route.kind === 'none' ? route.reason : route.kind}`)}</p>
        <Probes probes={probes} />
        <Advisories coverage={coverage} />
        {domain !== null && domain !== '' && (
          <KeyValues items={[{ label: t('access:domain'), value: <Name text={domain} /> }]} />
        )}
        {own?.anonymous === true && <AnonymousAccessWarning own={own} />}
        {own !== null && <OwnConnectionDetails own={own} />}
        {route.kind === 'none' && <p className="text-text-2">{t('access:without')}</p>}
        {AccountActions !== undefined && role === null && level !== 'account' && <AccountActions reach={reach} />}
        {role !== null && own === null && (
          <p className="text-text-2">{t('access:askAdministrator', { name: literal(name) })}</p>
        )}
        {parts.length > 0 && level === 'system' && (
          <GrantAccess reach={reach} pattern={pattern} prefix={prefix} parts={parts} />
        )}
      </div>
    </Panel>
  );
}

function Probes({ probes }: { readonly probes: readonly AccessProbe[] }) {
  const { t } = useTranslation();
  if (probes.length === 0) return null;
  return (
    <div className="flex flex-col gap-1">
      <h3 className="type-label text-text-3">{t('access:asked')}</h3>
      <ul>
        {probes.map(({ over, subject, answer }) => (
          <li key={`${over} ${subject}`} className="flex flex-wrap gap-x-3">
            <span className="type-mono wrap-anywhere">{literal(subject)}</span>
            <span className="text-text-2">{t(`access:answer.${answer}`)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}

const coverageMarks = { received: 'ok', paused: 'warn', missing: 'warn', unknown: 'unknown' } as const;

function Advisories({ coverage }: { readonly coverage: AdvisoryCoverage }) {
  const { t } = useTranslation();
  const word =
    coverage.state === 'received'
      ? t('activity:coverage.received', { time: formatMoment(coverage.since) })
      : t(`activity:coverage.${coverage.state}`);
  return (
    <div className="flex flex-col gap-1" data-testid="advisories" data-state={coverage.state}>
      <h3 className="type-label text-text-3">{t('activity:coverage.title')}</h3>
      <Status mark={coverageMarks[coverage.state]} word={word} />
      {coverage.state === 'missing' && (
        <p className="text-text-2">
          {t(isDefaultAccount(coverage.account) ? 'access:giveAdvisoriesDefault' : 'access:giveAdvisories')}
        </p>
      )}
    </div>
  );
}

function OwnConnectionDetails({ own }: { readonly own: AccountConnectionInfo }) {
  const { t } = useTranslation();
  return (
    <div className="flex flex-col gap-1.5">
      <h3 className="type-label text-text-3">{t('access:own')}</h3>
      <KeyValues
        items={[
          { label: t('access:user'), value: <Name text={own.user} /> },
          { label: t('access:server'), value: <Name text={own.server ?? unknownText} /> },
          { label: t('access:state'), value: t(`shell:link.${own.state}`) },
          { label: t('access:publish'), value: renderPublishPermissions(t, own.permissions?.publish) },
        ]}
      />
    </div>
  );
}

/** Warns that the account accepts anonymous connections, and explains how to stop that. */
function AnonymousAccessWarning({ own }: { readonly own: AccountConnectionInfo }) {
  const { t } = useTranslation();
  const values = { account: literal(own.name), user: literal(own.user) };
  const isDefault = isDefaultAccount(own.account);
  return (
    <div data-testid="anonymous-open">
      <Notice
        tone="warn"
        title={t('access:open.title', values)}
        {...(isDefault
          ? {
              code: {
                text: disableAnonymousSnippet,
                label: t('access:open.fix'),
                copy: t('ui:copy'),
                copied: t('ui:copied'),
              },
            }
          : {})}
      >
        <p>{t('access:open.body')}</p>
        <p>{t(isDefault ? 'access:open.fixDefault' : 'access:open.fixUser', values)}</p>
      </Notice>
    </div>
  );
}

/** The configuration that grants access, ready to copy. */
function GrantAccess({
  reach: { id },
  pattern,
  prefix,
  parts,
}: AccountPanelProps & { readonly parts: readonly AccessPart[] }) {
  const { t } = useTranslation();
  const system = useStatus()?.identity?.account ?? '$SYS';
  const snippet = accessSnippet({ account: id, name: prefix, pattern, system, parts });
  return (
    <div className="flex flex-col gap-2">
      <h3 className="type-label text-text-3">{t('access:give')}</h3>
      {snippet !== null && (
        <>
          <p className="text-text-2">{t(snippet.kind === 'nsc' ? 'access:giveNsc' : 'access:giveConfiguration')}</p>
          <CodeBlock text={snippet.text} label={t('access:give')} copy={t('ui:copy')} copied={t('ui:copied')} />
        </>
      )}
      <p className="text-text-2">
        {t(
          isDefaultAccount(id) ? 'access:giveNone' : snippet === null ? 'access:giveNameless' : 'access:giveConnection',
        )}
      </p>
    </div>
  );
}
