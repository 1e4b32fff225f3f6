import { useEncoded, EditAsJson, EncodingField } from '#flows/messages/protobuf/encoding-field.tsx';
import { subjectOfKey } from '#domain/base/bucket-names.ts';
import { useId, useState } from 'react';
import * as v from 'valibot';
import { textOf } from '#domain/messages/bodies/utf8.ts';
import { bodyOf, lacksContent } from '#domain/publishing/body-file.ts';
import { editedBytes } from '#domain/publishing/edited-text.ts';
import { isKey, isPortableKey } from '#domain/buckets/buckets.ts';
import { type StreamKey, streamPlace } from '#domain/base/ids.ts';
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
import { keptFile } from '#flows/publishing/kept-file.ts';
import { sequenceOf } from '#flows/messages/messages-search-params.ts';
import { BothValues, ConflictView, Lifetime } from './key-value.tsx';
import { describeKeyFailure, useKeyWrite, type KeyConflict, type SeenValue } from './use-key-write.ts';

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

interface KeyWriteDialogProps {
  readonly stream: StreamKey;
  /** Empty if the user is to type the key. */
  readonly name: string;
  /** `null`: the key has no value. */
  readonly current: SeenValue | null;
  readonly onClose: () => void;
}

const editableText = (seen: SeenValue | null) =>
  seen === null || seen.value.length > maxTextBytes ? null : textOf(seen.value);

function inputFrom(key: string, seen: SeenValue | null): v.InferOutput<typeof keyInput> {
  const text = editableText(seen);
  const isTextMissing = seen !== null && text === null;
  return { key, value: text ?? '', isTextMissing, type: '', file: null, expected: String(seen?.revision ?? 0) };
}

/** Writes a value. If another client has written first, the input is kept and shown beside that client's value. */
export function KeyWriteDialog({ stream, name, current, onClose }: KeyWriteDialogProps) {
  const { t } = useTranslation();
  const form = useId();
  const question = useQuestion({ bucket: stream });
  const [input, setInput] = useKeptState(`key value\n${stream}\n${name}`, keyInput, () => inputFrom(name, current));
  const change = (part: Partial<typeof input>) => setInput((before) => ({ ...before, ...part }));
  const { key, value, isTextMissing, type, file, expected } = input;
  const { account, name: streamName } = streamPlace(stream);
  const origin = { account, subject: subjectOfKey(streamName, key), headers: [] };
  const encoded = useEncoded(account, file === null ? type : '', value);
  const [startedWith, startWith] = useState(current);
  // After a reload, the input is there before the value, and may be based on an older one.
  const opened = String(current?.revision) === expected ? current : startedWith;
  const seen = String(opened?.revision) === expected ? opened : null;
  const { write, isBusy, problem, conflict, forgetConflict } = useKeyWrite(stream, onClose);
  /** The input that was given up for another client's value stays in view, to be made again. */
  const [givenUp, setGivenUp] = useState<KeyConflict | null>(null);
  const theirs = conflict?.theirs ?? null;
  const ttl = (theirs ?? opened)?.ttl;
  const fault = isKey(key) ? undefined : t('buckets:keys.keyInvalid');
  const refused = lacksContent(file) ? t('client:file.lacking') : encoded?.ok === false ? encoded.error : fault;

  const submit = () => {
    const typed =
      opened === null || file !== null
        ? bodyOf(value, file)
        : editedBytes(opened.value, editableText(opened) ?? '', value);
    const replaced = conflict === null ? (seen ?? { revision: sequenceOf(expected) ?? 0 }) : theirs;
    void write(key, encoded?.ok ? encoded.value : typed, replaced, ttl);
  };
  const startOver = () => {
    startWith(theirs);
    setGivenUp(conflict);
    setInput(() => inputFrom(key, theirs));
    forgetConflict();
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
            // Enter does not overwrite another client's value.
            type={theirs === null ? 'submit' : 'button'}
            form={form}
            look={theirs === null ? 'primary' : 'normal'}
            refused={refused}
            question={() => question('keyPut', 'guard:keyWrite.put', { name: named(key) })}
            onConfirm={submit}
          >
            {t(
              isBusy
                ? 'buckets:keys.writing'
                : theirs === null
                  ? 'buckets:keys.put'
                  : 'buckets:keys.conflict.overwrite',
            )}
          </GuardedButton>
          {theirs !== null && (
            // It appears where the button for writing was, so the rest of a double click must not count.
            <Button autoFocus look="primary" onClick={({ detail }) => detail <= 1 && startOver()}>
              {t('buckets:keys.conflict.edit')}
            </Button>
          )}
        </>
      }
    >
      <form id={form} noValidate className="flex flex-col gap-4" onSubmit={(event) => event.preventDefault()}>
        <NewVersionNotice />
        {problem !== null && <Notice tone="crit" announce title={describeKeyFailure(t, problem)} />}
        {conflict !== null && <ConflictView stream={stream} name={key} conflict={conflict} />}
        {conflict === null && givenUp !== null && <BothValues stream={stream} name={key} conflict={givenUp} />}
        {name === '' ? (
          <TextField
            label={t('buckets:keys.key')}
            mono
            value={key}
            {...(isKey(key) && !isPortableKey(key) ? { hint: t('buckets:keys.notPortable') } : {})}
            error={key === '' || isKey(key) ? undefined : t('buckets:keys.keyInvalid')}
            onChange={(event) => {
              // What was seen of one key says nothing about another.
              change({ key: event.target.value, expected: '0', isTextMissing: false });
              startWith(null);
              forgetConflict();
              setGivenUp(null);
            }}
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
        {opened !== null && type === '' && file === null && (
          <EditAsJson
            {...origin}
            body={opened.value}
            onEdit={(chosen, json) => change({ type: chosen, value: json, isTextMissing: false })}
          />
        )}
        {file === null && (
          <EncodingField {...origin} type={type} encoded={encoded} onType={(chosen) => change({ type: chosen })} />
        )}
        <BodyFileField label={t('buckets:keys.file')} file={file} onFile={(chosen) => change({ file: chosen })} />
        <Lifetime stream={stream} ttl={ttl} />
      </form>
    </Dialog>
  );
}
