import type { AccountId } from '#domain/base/ids.ts';
import type { ProtobufReading } from '#domain/messages/protobuf/read-protobuf.ts';
import type { AccountSchemas } from '#state/messages/use-schemas.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Chip } from '#ui/chip.tsx';
import { Select } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from '#flows/open-command.ts';
interface TypeChoiceProps {
  readonly account: AccountId;
  readonly subject: string;
  readonly schemas: AccountSchemas;
  readonly reading: ProtobufReading;
  /** Empty: by field numbers. `null`: nothing has been chosen for this message. */
  readonly chosen: string | null;
  readonly onChoose: (type: string | null) => void;
}

/** Says which type a body is read as and why, offers the others, and leads to the account's schemas. */
export function TypeChoice({
  account,
  subject,
  schemas: { types, stored, isLoading },
  reading,
  chosen,
  onChoose,
}: TypeChoiceProps) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  const maySave = useMay('saveSchemas');
  const { type, isGuess, misfit } = reading;
  const shown = type ?? chosen ?? '';
  const names = [...new Set([...(types?.names ?? []), ...(type === null ? [] : [type])])];
  const lacksRule = type !== null && (isGuess || chosen !== null);
  return (
    <div
      className="flex flex-col gap-2"
      data-testid="protobuf-type"
      data-type={type ?? ''}
      data-state={isGuess ? 'guessed' : type === null ? 'numbered' : 'named'}
    >
      <div className="flex flex-wrap items-center gap-2">
        {types !== null && (
          <Select
            label={t('protobuf:type')}
            labelHidden
            value={shown}
            options={[
              { value: '', label: t('protobuf:numbers') },
              ...names.map((value) => ({ value, label: literal(value) })),
            ]}
            onValue={onChoose}
          />
        )}
        {isGuess && <Chip tone="warn">{t('protobuf:guess')}</Chip>}
        {maySave && lacksRule && (
          <Button
            size="small"
            onClick={() =>
              open({ schemas: account, rule: { by: 'subject', match: subject, type }, onClose: () => onChoose(null) })
            }
          >
            {t('protobuf:makeRule')}
          </Button>
        )}
        {maySave && (
          <Button size="small" onClick={() => open({ schemas: account, onClose: () => onChoose(null) })}>
            {t(types === null ? 'protobuf:addSchema' : 'protobuf:open')}
          </Button>
        )}
      </div>
      {isLoading && <p className="text-text-3">{t('ui:loading')}</p>}
      {misfit !== null && !isLoading && (
        <p className="wrap-anywhere text-warn-ink">
          {t(`protobuf:misfit.${misfit.kind}`, { type: literal(misfit.type) })}
        </p>
      )}
      {stored === null && !isLoading && <p className="text-warn-ink">{t('protobuf:unread')}</p>}
      {(isGuess || (type === null && reading.json !== null)) && (
        <p className="type-small text-text-3">{t(isGuess ? 'protobuf:guessed' : 'protobuf:numbered')}</p>
      )}
    </div>
  );
}
