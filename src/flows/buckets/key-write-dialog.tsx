import type { ServerMs } from '#domain/base/time.ts';
import { useEncoded, EditAsJson, EncodingField } from '#flows/messages/protobuf/encoding-field.tsx';
import { subjectOfKey } from '#domain/base/bucket-names.ts';
import { useId, useState } from 'react';
import * as v from 'valibot';
import { textOf } from '#domain/messages/bodies/utf8.ts';
import { bodyOf, lacksContent } from '#domain/publishing/body-file.ts';
import { editedBytes } from '#domain/publishing/edited-text.ts';
import { isKey, isPortableKey } from '#domain/buckets/buckets.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { count, type Count } from '#domain/base/count.ts';
import { type StreamKey, streamPlace } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { TextArea, TextField } from '#ui/field.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { named, useQuestion } from '#flows/guard/questions.ts';
import { NewVersionNotice } from '#flows/new-version-notice.tsx';
import { BodyFileField } from '#flows/publishing/body-file-field.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { keptFile } from '#flows/publishing/kept-file.ts';

/** Maximum bytes shown in the text field. More would freeze the page. */
const maxTextBytes = 256 * 1024;

/** `isTextMissing`: the current value cannot be shown as text. `expected`: the revision that the input is based on. */
const keyInput = v.object({
  key: v.string(),
  value: v.string(),
  isTextMissing: v.boolean(),
  /** The Protobuf type that the value is JSON of. Empty: it is text. */
  type: v.optional(v.string(), ''),
  file: keptFile,
  expected: v.string(),
});

export interface KeyWriteDialogProps {
  readonly stream: StreamKey;
  /** Empty if the user is to type the key. */
  readonly name: string;
  /** The current value; `null` if there is none. */
  readonly current: Uint8Array | null;
  /** The key's current revision; 0 if it does not exist. */
  readonly revision: Count;
  /** When that was written. */
  readonly at?: ServerMs | undefined;
  readonly onClose: () => void;
}

/** Writes a value. The input is kept if the write is rejected, since another client may have written first. */
export function KeyWriteDialog({ stream, name, current, revision, at, onClose }: KeyWriteDialogProps) {
  const { t } = useTranslation();
  const form = useId();
  const ask = useRunAccountQuery();
  const question = useQuestion({ bucket: stream });
  const text = current === null || current.length > maxTextBytes ? null : textOf(current);
  const [input, setInput] = useKeptState(`key value\n${stream}\n${name}`, keyInput, () => {
    const isTextMissing = current !== null && text === null;
    return { key: name, value: text ?? '', isTextMissing, type: '', file: null, expected: String(revision) };
  });
  const change = (part: Partial<typeof input>) => setInput((before) => ({ ...before, ...part }));
  const { key, value, isTextMissing, type, file, expected } = input;
  const { account, name: streamName } = streamPlace(stream);
  const origin = { account, subject: subjectOfKey(streamName, key), headers: [] };
  const encoded = useEncoded(account, file === null ? type : '', value);
  const [seen] = useState({ revision, at });
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<AccountQueryError | OpError | null>(null);
  const isNumber = /^\d{0,19}$/.test(expected.trim());
  const fault = !isKey(key) ? t('buckets:keys.keyInvalid') : isNumber ? undefined : t('client:publish.numberInvalid');
  const refused = lacksContent(file) ? t('client:file.lacking') : encoded?.ok === false ? encoded.error : fault;

  const write = async () => {
    if (busy) return;
    setBusy(true);
    setProblem(null);
    const typed = current === null || file !== null ? bodyOf(value, file) : editedBytes(current, text ?? '', value);
    const bytes = encoded?.ok ? encoded.value : typed;
    const wanted = expected.trim() === '' ? null : count(BigInt(expected.trim()));
    const seenAt = wanted === seen.revision && seen.at !== undefined && { seenAt: seen.at };
    const answer = await ask('keyWrite', {
      stream,
      key,
      ...seenAt,
      write: { kind: 'put', value: bytes, revision: wanted },
    });
    setBusy(false);
    if (answer.ok) onClose();
    else setProblem(answer.error);
  };

  return (
    <Dialog
      place="drawer"
      title={t('buckets:keys.putTitle')}
      closeLabel={t('buckets:close')}
      onClose={onClose}
      holdsText
      actions={
        <>
          <Button onClick={onClose}>{t('buckets:cancel')}</Button>
          <GuardedButton
            type="submit"
            form={form}
            look="primary"
            refused={refused}
            question={() => question('keyPut', 'guard:keyWrite.put', { name: named(key) })}
            onConfirm={() => void write()}
          >
            {t(busy ? 'buckets:keys.writing' : 'buckets:keys.put')}
          </GuardedButton>
        </>
      }
    >
      <form id={form} noValidate className="flex flex-col gap-4" onSubmit={(event) => event.preventDefault()}>
        <NewVersionNotice />
        {problem !== null && <Notice tone="crit" announce title={describeQueryFailure(t, problem)} />}
        {name === '' ? (
          <TextField
            label={t('buckets:keys.key')}
            mono
            value={key}
            {...(isKey(key) && !isPortableKey(key) ? { hint: t('buckets:keys.notPortable') } : {})}
            error={key === '' || isKey(key) ? undefined : t('buckets:keys.keyInvalid')}
            onChange={(event) => change({ key: event.target.value })}
          />
        ) : (
          <KeyValues items={[{ label: t('buckets:keys.key'), value: <Name text={name} className="type-mono" /> }]} />
        )}
        <TextArea
          label={t('buckets:keys.text')}
          mono
          rows={8}
          value={value}
          disabled={file !== null}
          {...(isTextMissing ? { hint: t('buckets:keys.notText') } : {})}
          onChange={(event) => change({ value: event.target.value })}
        />
        {current !== null && type === '' && file === null && (
          <EditAsJson
            {...origin}
            body={current}
            onEdit={(chosen, json) => change({ type: chosen, value: json, isTextMissing: false })}
          />
        )}
        {file === null && (
          <EncodingField {...origin} type={type} encoded={encoded} onType={(chosen) => change({ type: chosen })} />
        )}
        <BodyFileField label={t('buckets:keys.file')} file={file} onFile={(chosen) => change({ file: chosen })} />
        <TextField
          label={t('buckets:keys.expected')}
          inputMode="numeric"
          hint={t('buckets:keys.expectedHint')}
          value={expected}
          error={isNumber ? undefined : t('client:publish.numberInvalid')}
          onChange={(event) => change({ expected: event.target.value })}
        />
      </form>
    </Dialog>
  );
}
