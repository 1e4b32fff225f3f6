import { useState, type ClipboardEvent, type DragEvent } from 'react';
import * as v from 'valibot';
import {
  importConfig,
  type Asset,
  type ConfigFor,
  type ImportedConfig,
  type ImportFault,
} from '#domain/config/form/import-config.ts';
import { maxConfigTextLength } from '#domain/config/schema/json-text.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { unicodeText } from '#lib/unicode-text.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { fullName } from '#text/name-label.ts';
import { Button } from '#ui/button.tsx';
import { CheckField } from '#ui/choice-field.tsx';
import { TextArea } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeImportFault, infoCommand, pathsText } from './import-fault-text.ts';

interface PastePanelProps<What extends Asset> {
  readonly what: What;
  readonly nameOf: (config: ConfigFor<What>) => string;
  readonly onUse: (start: ImportedConfig<ConfigFor<What>>) => void;
}

/** Accepts pasted, dropped or opened JSON. It is parsed locally and not sent anywhere. */
export function PastePanel<What extends Asset>({ what, nameOf, onUse }: PastePanelProps<What>) {
  const { t } = useTranslation();
  const [text, setText] = useKeptState(`pasted ${what}`, v.string(), () => '');
  const [fault, setFault] = useState<ImportFault | null>(null);
  const [isOver, setOver] = useState(false);
  const [isKept, setKept] = useState(false);
  // A 10 MB paste must not freeze the page, so it is not even shown.
  const take = (next: string) => {
    if (next.length > maxConfigTextLength) {
      setFault({ kind: 'tooLong' });
      return;
    }
    setFault(null);
    setText(next);
  };
  const open = async (files: FileList) => {
    const read = await textOf(files);
    if (read.ok) take(read.value);
    else setFault(read.error);
  };
  const read: Result<ImportedConfig<ConfigFor<What>>, ImportFault> | null =
    text.trim() === '' ? null : importConfig(text, what);
  const shown = fault ?? (read?.ok === false ? read.error : null);
  const start = fault === null && read?.ok === true ? read.value : null;
  return (
    <Panel title={t('wizard:start.paste')}>
      <div
        className="flex flex-col gap-3"
        data-testid="wizard-paste"
        onDragOver={(event: DragEvent) => {
          event.preventDefault();
          setOver(true);
        }}
        onDragLeave={() => setOver(false)}
        onDrop={(event: DragEvent) => {
          event.preventDefault();
          setOver(false);
          const { files } = event.dataTransfer;
          if (files.length === 0) take(event.dataTransfer.getData('text'));
          else void open(files);
        }}
      >
        <div className={isOver ? 'outline-2 outline-accent' : undefined}>
          <TextArea
            label={t('wizard:start.pasteLabel')}
            hint={t('wizard:start.pasteHelp', { command: infoCommand[what] })}
            error={shown === null ? undefined : describeImportFault(t, shown, what)}
            mono
            rows={6}
            value={text}
            onPaste={(event: ClipboardEvent) => {
              if (event.clipboardData.getData('text').length <= maxConfigTextLength) return;
              event.preventDefault();
              setFault({ kind: 'tooLong' });
            }}
            onChange={({ target }) => take(target.value)}
          />
        </div>
        {start !== null && <ImportSummary start={start} name={nameOf(start.config)} isKept={isKept} onKeep={setKept} />}
        <div className="flex flex-wrap items-center gap-3">
          <Button
            look="primary"
            {...(start === null ? { refused: describeImportFault(t, shown ?? { kind: 'empty' }, what) } : {})}
            onClick={() => {
              if (start !== null) onUse(isKept ? start : { ...start, unknown: [] });
            }}
          >
            {t('wizard:start.use')}
          </Button>
          <label className="type-small flex min-w-0 flex-wrap items-center gap-x-2 text-text-2">
            {t('wizard:start.file')}
            <input
              type="file"
              onChange={({ target }) => {
                if (target.files !== null && target.files.length > 0) void open(target.files);
              }}
            />
          </label>
        </div>
      </div>
    </Panel>
  );
}

/** Reads the text of the single dropped or chosen file, regardless of its name. */
async function textOf([file, ...others]: FileList | readonly File[]): Promise<Result<string, ImportFault>> {
  if (file === undefined) return err({ kind: 'empty' });
  if (others.length > 0) return err({ kind: 'other', what: 'several' });
  if (file.size > maxConfigTextLength) return err({ kind: 'tooLong' });
  const bytes = await file.arrayBuffer().catch(() => null);
  // Browsers pass a folder as an unreadable file.
  if (bytes === null) return err({ kind: 'noFile' });
  const text = unicodeText(new Uint8Array(bytes));
  if (text === null) return err({ kind: 'notUnicode' });
  return text.trim() === '' ? err({ kind: 'empty' }) : ok(text);
}

interface ImportSummaryProps {
  readonly start: Pick<ImportedConfig<unknown>, 'unknown' | 'set'>;
  readonly name: string;
  readonly isKept: boolean;
  readonly onKeep: (isKept: boolean) => void;
}

/** Shows what was recognised and what happens to unknown fields. */
function ImportSummary({ start: { unknown, set: count }, name, isKept, onKeep }: ImportSummaryProps) {
  const { t } = useTranslation();
  return (
    <Notice
      tone={unknown.length > 0 && !isKept ? 'warn' : 'ok'}
      title={name === '' ? t('wizard:start.read', { count }) : t('wizard:start.named', { name: fullName(name), count })}
    >
      {unknown.length > 0 && (
        <>
          <p>{t('wizard:start.unknown', { fields: pathsText(unknown) })}</p>
          <CheckField
            label={t('wizard:start.keep')}
            hint={t('wizard:start.keepHelp')}
            checked={isKept}
            onChecked={onKeep}
          />
        </>
      )}
    </Notice>
  );
}
