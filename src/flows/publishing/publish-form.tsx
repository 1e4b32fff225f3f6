import { X } from 'lucide-react';
import { useId, type ReactNode } from 'react';
import { maxPublishCount } from '#domain/publishing/publish.ts';
import { firstSubject, type DraftFaults, type PublishDraft } from '#domain/publishing/publish-draft.ts';
import { subjectRefusal } from '#domain/publishing/publish-subject.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { formatBytes } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { TextArea, TextField } from '#ui/field.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { BodyFileField } from './body-file-field.tsx';

export interface PublishFormProps {
  readonly draft: PublishDraft;
  readonly faults: DraftFaults;
  readonly model: StreamModel | null;
  readonly onChange: (part: Partial<PublishDraft>) => void;
}

/** The fields of the publish form. */
export function PublishForm(props: PublishFormProps & { readonly isSingle?: boolean; readonly encoding?: ReactNode }) {
  const { t } = useTranslation();
  const { draft, onChange, isSingle = false } = props;
  return (
    <>
      {!isSingle && (
        <Segmented
          label={t('client:publish.mode')}
          current={draft.mode}
          options={[
            { id: 'one', label: t('client:publish.one') },
            { id: 'many', label: t('client:publish.many') },
          ]}
          onChoose={(mode) => onChange({ mode })}
        />
      )}
      <SubjectField {...props} />
      <BodyField {...props} />
      {props.encoding}
      {draft.mode === 'many' && <BulkFields {...props} />}
      <Headers {...props} />
      <Checks {...props} />
    </>
  );
}

function SubjectField({ draft, faults, model, onChange }: PublishFormProps) {
  const { t } = useTranslation();
  const list = useId();
  const subjects = model?.config?.subjects ?? [];
  const { subject } = draft;
  const wrong = subject !== '' && faults.fields.subject !== undefined;
  const refusal = subject === '' ? null : subjectRefusal(model?.config?.subjects ?? null, firstSubject(draft));
  const hint =
    subjects.length === 0
      ? t('client:publish.noSubjects')
      : t('client:publish.streamSubjects', {
          subjects: shorten(formatList(subjects.slice(0, 12).map(literal), 'comma'), 300),
        });
  return (
    <>
      <TextField
        label={t('client:publish.subject')}
        mono
        value={subject}
        list={list}
        {...(model?.config == null ? {} : { hint })}
        error={wrong ? t('client:publish.subjectInvalid') : refusal ? t(`client:notSent.${refusal}`) : undefined}
        onChange={(event) => onChange({ subject: event.target.value })}
      />
      <datalist id={list}>
        {subjects
          .filter((one) => !/(^|\.)[*>](\.|$)/.test(one))
          .slice(0, 100)
          .map((one) => (
            <option key={one} value={one} />
          ))}
      </datalist>
    </>
  );
}

export function BodyField({ draft, onChange }: PublishFormProps) {
  const { t } = useTranslation();
  const { file, body, mode } = draft;
  const marks = { numberMark: '{{n}}', timeMark: '{{time}}' };
  const onFile = (chosen: PublishDraft['file']) => onChange({ file: chosen });
  if (file !== null && mode === 'one')
    return <BodyFileField label={t('client:publish.body')} file={file} onFile={onFile} />;
  return (
    <div className="flex flex-col gap-1.5">
      <TextArea
        label={t('client:publish.body')}
        mono
        rows={5}
        value={body}
        hint={
          mode === 'many'
            ? t('client:publish.templateHint', marks)
            : t('client:publish.bodyHint', { size: formatBytes(new Blob([body]).size) })
        }
        onChange={(event) => onChange({ body: event.target.value })}
      />
      {mode === 'one' && <BodyFileField label={t('client:publish.file')} file={null} onFile={onFile} />}
    </div>
  );
}

function BulkFields({ draft, faults, onChange }: PublishFormProps) {
  const { t } = useTranslation();
  const { fields } = faults;
  const number = t('client:publish.numberInvalid');
  return (
    <div className="grid gap-3 @lg:grid-cols-3">
      <TextField
        label={t('client:publish.count')}
        inputMode="numeric"
        value={draft.count}
        error={fields.count === undefined ? undefined : t('client:publish.countInvalid', { max: maxPublishCount })}
        onChange={(event) => onChange({ count: event.target.value })}
      />
      <TextField
        label={t('client:publish.every')}
        inputMode="numeric"
        hint={t('client:publish.everyHint')}
        value={draft.every}
        error={fields.every === undefined ? undefined : number}
        onChange={(event) => onChange({ every: event.target.value })}
      />
      <TextField
        label={t('client:publish.from')}
        inputMode="numeric"
        value={draft.from}
        error={fields.from === undefined ? undefined : number}
        onChange={(event) => onChange({ from: event.target.value })}
      />
    </div>
  );
}

export function Headers({ draft, faults, onChange }: PublishFormProps) {
  const { t } = useTranslation();
  const { headers } = draft;
  const set = (at: number, part: Partial<PublishDraft['headers'][number]>) =>
    onChange({ headers: headers.map((one, index) => (index === at ? { ...one, ...part } : one)) });
  return (
    <fieldset className="flex flex-col gap-2">
      <legend className="type-label mb-1 text-text-3">{t('client:publish.headers')}</legend>
      {headers.map(({ name, value }, index) => {
        const fault = faults.headers[index] ?? null;
        const error = fault === null || name === '' ? undefined : t(`client:publish.headerFault.${fault}`);
        return (
          // Rows are identified only by their index.
          <div key={index} className="grid grid-cols-[minmax(0,1fr)_minmax(0,1.4fr)_auto] items-start gap-2">
            <TextField
              label={t('client:publish.headerName', { number: index + 1 })}
              labelHidden
              mono
              placeholder={t('client:publish.headerNameHint')}
              value={name}
              error={fault === 'value' ? undefined : error}
              onChange={(event) => set(index, { name: event.target.value })}
            />
            <TextField
              label={t('client:publish.headerValue', { number: index + 1 })}
              labelHidden
              mono
              placeholder={t('client:publish.headerValueHint')}
              value={value}
              error={fault === 'value' ? error : undefined}
              onChange={(event) => set(index, { value: event.target.value })}
            />
            <IconButton
              label={t('client:remove')}
              onClick={() => onChange({ headers: headers.filter((_, at) => at !== index) })}
            >
              <X size={14} aria-hidden />
            </IconButton>
          </div>
        );
      })}
      <div>
        <Button size="small" onClick={() => onChange({ headers: [...headers, { name: '', value: '' }] })}>
          {t('client:publish.addHeader')}
        </Button>
      </div>
    </fieldset>
  );
}

/** The conditions that the server checks before it stores a message. */
function Checks({ draft, faults, model, onChange }: PublishFormProps) {
  const { t } = useTranslation();
  const { fields } = faults;
  const number = t('client:publish.numberInvalid');
  const allowsTtl = model?.config?.other['allow_msg_ttl'] === true;
  const isOne = draft.mode === 'one';
  return (
    <details
      open={
        draft.id !== '' || (isOne && (fields.ttl ?? fields.lastSequence ?? fields.lastSubjectSequence) !== undefined)
      }
    >
      <summary className="text-text-2">{t('client:publish.checks')}</summary>
      <div className="grid gap-3 pt-3 @lg:grid-cols-2">
        <TextField
          label={t('client:publish.id')}
          mono
          hint={t('client:publish.idHint')}
          value={draft.id}
          onChange={(event) => onChange({ id: event.target.value })}
        />
        {isOne && (
          <>
            <TextField
              label={t('client:publish.ttl')}
              mono
              hint={t(allowsTtl ? 'client:publish.ttlHint' : 'client:publish.ttlNotAllowed')}
              value={draft.ttl}
              error={fields.ttl === undefined ? undefined : t('client:publish.ttlInvalid')}
              onChange={(event) => onChange({ ttl: event.target.value })}
            />
            <TextField
              label={t('client:publish.lastSequence')}
              inputMode="numeric"
              hint={t('client:publish.lastSequenceHint')}
              value={draft.lastSequence}
              error={fields.lastSequence === undefined ? undefined : number}
              onChange={(event) => onChange({ lastSequence: event.target.value })}
            />
            <TextField
              label={t('client:publish.lastSubjectSequence')}
              inputMode="numeric"
              hint={t('client:publish.lastSubjectSequenceHint')}
              value={draft.lastSubjectSequence}
              error={fields.lastSubjectSequence === undefined ? undefined : number}
              onChange={(event) => onChange({ lastSubjectSequence: event.target.value })}
            />
          </>
        )}
      </div>
    </details>
  );
}
