import type { AccountId } from '#domain/base/ids.ts';
import type { TypeRule } from '#domain/messages/protobuf/schemas.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useSchemas } from '#state/messages/use-schemas.ts';
import { fullName } from '#text/name-label.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { RuleList } from './rule-list.tsx';
import { SchemaFiles } from './schema-files.tsx';
import { useSchemaChange } from './use-schema-change.tsx';
interface SchemasDialogProps {
  readonly account: AccountId;
  readonly rule: TypeRule | undefined;
  readonly onClose: () => void;
}

/** The Protobuf schemas of an account: its files, and the rules that give its messages their types. */
export function SchemasDialog({ account, rule, onClose }: SchemasDialogProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const schemas = useSchemas(account);
  const changes = useSchemaChange(account, schemas.stored);
  return (
    <Dialog
      place="drawer"
      title={t('protobuf:title', { account: fullName(nameOf(account)) })}
      closeLabel={t('actions:close')}
      onClose={onClose}
      actions={<Button onClick={onClose}>{t('actions:close')}</Button>}
    >
      <div className="flex flex-col gap-5">
        <p>{t('protobuf:kept')}</p>
        {schemas.stored === null && !schemas.isLoading && <Notice tone="unknown" title={t('protobuf:unread')} />}
        {changes.notice}
        <SchemaFiles types={schemas.types} changes={changes} />
        {(schemas.stored?.descriptors || schemas.rules.length > 0) && (
          <RuleList schemas={schemas} changes={changes} proposed={rule} />
        )}
      </div>
    </Dialog>
  );
}
