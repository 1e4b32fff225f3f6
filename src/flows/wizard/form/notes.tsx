import { supportsRelease } from '#domain/base/version.ts';
import type { Shape } from '#domain/config/schema/field.ts';
import { joinSentences } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useFormFrame } from './frame.tsx';
import { keyOfPath } from './path.ts';
import { problemsAt, type ShownProblem } from './problems.ts';

/** The data needed to render the control at one path of the form. */
export interface FormFieldSlot {
  readonly path: string;
  readonly shape: Shape;
  readonly label: string;
  readonly help: string;
}

/** The configuration key, errors, warnings and hints for a field. */
export interface FormFieldNotes {
  readonly configKey: string;
  readonly error: string | undefined;
  readonly warnings: readonly ShownProblem[];
  /** Lines below the control: help and required version. */
  readonly lines: readonly string[];
  readonly link: { readonly href: string; readonly label: string } | null;
}

/** `whole`: the control also covers all paths below it, as a multi-line list does. */
export function useNotes({ path, shape, help }: FormFieldSlot, whole = false): FormFieldNotes {
  const { t } = useTranslation();
  const { problems, fields, version, isTouched, conversion } = useFormFrame();
  const own = isTouched ? problemsAt(problems, path, whole) : [];
  const errors = own.filter(({ severity }) => severity === 'error');
  const field = fields[path];
  const link = conversion?.fields.includes(path) ? { href: conversion.href, label: t('handovers:open.convert') } : null;
  return {
    configKey: keyOfPath(fields, path),
    error: errors.length === 0 ? undefined : joinSentences(errors.map((problem) => problemText(t, problem))),
    warnings: own.filter(({ severity }) => severity === 'warning'),
    link,
    lines: [
      ...(help === '' ? [] : [help]),
      ...(field?.irreversible === true ? [t('wizard:final')] : []),
      ...(supportsRelease(version, shape.since) ? [] : [t('wizard:since', { since: shape.since })]),
    ],
  };
}

function problemText(t: Translate, { text, code }: ShownProblem): string {
  return code === null ? text : joinSentences([text, t('wizard:code', { code: String(code) })]);
}

/** Shown below a control. Uses inline elements only because it sits inside a paragraph. */
export function NoteLines({ notes, read }: { readonly notes: FormFieldNotes; readonly read?: string | null }) {
  return (
    <>
      {read !== null && read !== undefined && <span className="block text-text-2">{read}</span>}
      {notes.warnings.map(({ id, text }) => (
        <span key={id} className="block text-warn-ink">
          {text}
        </span>
      ))}
      {notes.lines.map((line) => (
        <span key={line} className="block">
          {line}
        </span>
      ))}
      {notes.link && (
        <a href={notes.link.href} className="inline-block py-1 text-accent underline">
          {notes.link.label}
        </a>
      )}
    </>
  );
}
