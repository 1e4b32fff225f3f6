import type { SubjectPermissions } from '#domain/replies/servers.ts';
import { isReadOnlyUser } from '#domain/session/access/rights.ts';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { KeyValues, type KeyValue } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';

/** Shows the signed-in user and its permissions, as reported by the cluster. */
export function UserPanel() {
  const { t } = useTranslation();
  const identity = useStatus()?.identity ?? null;
  if (identity === null) return null;
  const { user, account, userName, accountName, role, permissions, missing } = identity;
  const isReadOnlySystemUser = role === 'system' && isReadOnlyUser(identity);
  const items: readonly KeyValue[] = [
    { label: t('access:user'), value: <NameWithKey id={user} name={userName} /> },
    { label: t('access:account'), value: <NameWithKey id={account} name={accountName} /> },
    { label: t('access:role'), value: isReadOnlySystemUser ? t('access:onlyReads') : t(`access:roles.${role}`) },
    ...(role === 'unknown' || role === 'monitor'
      ? []
      : [{ label: t('access:publish'), value: renderPublishPermissions(t, permissions?.publish) }]),
    ...(missing.length === 0
      ? []
      : [{ label: t('access:refusedAtConnect'), value: <Subjects of={missing.map(literal)} /> }]),
  ];
  return (
    <Panel title={t('access:login')}>
      <KeyValues items={items} />
    </Panel>
  );
}

/** Shows a user or account by name, plus its public key in operator mode. */
function NameWithKey({ id, name }: { readonly id: string | null; readonly name: string | undefined }) {
  if (id === null || name === undefined) return <Name text={id ?? unknownText} />;
  return (
    <>
      <Name text={name} /> <Name text={id} className="type-mono wrap-anywhere text-text-2" />
    </>
  );
}

/** Renders a user's publish permissions as the server lists them. */
export function renderPublishPermissions(t: Translate, publish: SubjectPermissions | undefined) {
  const { allow = null, deny = [] } = publish ?? {};
  return (
    <div className="flex flex-col gap-1">
      {allow === null ? t('access:everything') : allow.length === 0 ? t('access:nothing') : <Subjects of={allow} />}
      {deny.length > 0 && (
        <div className="flex gap-2">
          <span className="text-text-3">{t('access:except')}</span>
          <Subjects of={deny} />
        </div>
      )}
    </div>
  );
}

function Subjects({ of }: { readonly of: readonly string[] }) {
  return (
    <ul className="type-mono flex max-h-32 flex-wrap gap-x-4 overflow-y-auto" tabIndex={0}>
      {of.map((subject) => (
        <li key={subject} className="wrap-anywhere">
          {literal(subject)}
        </li>
      ))}
    </ul>
  );
}
