import { useState, type ReactNode } from 'react';
import { accountAndDomainOf } from '#domain/actions/commands/account-of.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { withDomainOption } from '#domain/base/shell.ts';
import type { ExportedConfig, KubernetesExport, NatsCommand } from '#domain/config/schema/export.ts';
import { printable } from '#lib/plain-json.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { usePlan } from '#state/actions/use-command.ts';
import type { InContext } from '#state/cluster/use-in-context.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { RadioField } from '#ui/choice-field.tsx';
import { CodeBlock } from '#ui/code-block.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Fold } from '#flows/plan/fold.tsx';
import type { FormTexts } from './form/form-texts.ts';

export const forms = ['cli', 'json', 'kubernetes', 'terraform'] as const;
type ExportForm = (typeof forms)[number];

/** A configuration exported for another tool. */
interface ExportText {
  readonly text: string;
  /** A caveat about the export; empty if it is complete. */
  readonly note: string;
  /** If Conclave's versions have named the resource differently: the export under each of these names. */
  readonly choices?: Readonly<Record<'current' | 'earlier', { readonly name: string; readonly text: string }>>;
}

interface ToolConfigs {
  readonly cli: NatsCommand<string>;
  readonly json: string;
  readonly kubernetes: KubernetesExport<string>;
  readonly terraform: ExportedConfig<string>;
}

/** Adds to each export which fields its tool cannot express. */
export function withCaveats(t: Translate, texts: FormTexts, { cli, json, kubernetes, terraform }: ToolConfigs) {
  const note = (why: 'byFile' | 'missing', fields: readonly string[]) =>
    fields.length === 0 ? '' : t(`exports:${why}`, { fields: formatList(fields.map(texts.label), 'comma') });
  return {
    cli: { text: cli.text, note: note('byFile', cli.byFile) },
    json: { text: printable(json), note: '' },
    kubernetes: {
      text: kubernetes.text,
      note: note('missing', kubernetes.missing),
      ...(kubernetes.earlier && { choices: { current: kubernetes, earlier: kubernetes.earlier } }),
    },
    terraform: { text: terraform.text, note: note('missing', terraform.missing) },
  };
}

interface ExportsPanelProps {
  readonly exports: Readonly<Record<ExportForm, ExportText>>;
  /** The command to be sent. It supplies the domain, which is not part of any configuration. */
  readonly command: Command;
  readonly inContext: InContext;
  /** Shown above every format. */
  readonly warning?: ReactNode;
}

/** The configuration in the formats of other tools, and the request itself, ready to copy. Folded until it is wanted. */
export function ExportsPanel({ exports, command, inContext, warning }: ExportsPanelProps) {
  const { t } = useTranslation();
  const [form, setForm] = useState<ExportForm | 'request'>('cli');
  const place = accountAndDomainOf(command);
  const inDomain = place === null ? exports.cli.text : withDomainOption(place.domain, exports.cli.text);
  const cli = { ...exports.cli, text: inContext(inDomain, place?.account ?? null) };
  return (
    <Fold title={t('exports:title')} data-testid="wizard-export" data-form={form}>
      {warning}
      <div className="overflow-x-auto">
        <Segmented
          label={t('exports:copyAs')}
          current={form}
          options={[...forms, 'request' as const].map((id) => ({ id, label: t(`exports:form.${id}`) }))}
          onChoose={setForm}
        />
      </div>
      {form === 'request' ? (
        <Request command={command} />
      ) : (
        <Exported label={t(`exports:form.${form}`)} {...(form === 'cli' ? cli : exports[form])} />
      )}
    </Fold>
  );
}

function Request({ command }: { readonly command: Command }) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const plan = usePlan(command);
  if (plan === null) return <p role="status">{t('actions:planning')}</p>;
  const request = plan.ok ? plan.value.request : null;
  if (request === null) return <p className="text-text-2">{t('exports:noRequest')}</p>;
  const { over, subject, body } = request;
  const label =
    over === undefined ? t('actions:request') : t('actions:requestOver', { account: literal(nameOf(over)) });
  return (
    <>
      <p className="text-text-2">{label}</p>
      <Exported label={label} text={`${subject.join('.')}\n${body}`} note="" />
    </>
  );
}

/** Where there is a choice of names, nothing can be copied before it is made, because either may replace a stream. */
export function Exported({ label, text, note, choices }: ExportText & { readonly label: string }) {
  const { t } = useTranslation();
  const [chosen, setChosen] = useState<'current' | 'earlier' | ''>('');
  const shown = choices === undefined ? text : chosen === '' ? null : choices[chosen].text;
  return (
    <>
      {note !== '' && <p className="text-warn-ink">{note}</p>}
      {choices !== undefined && (
        <RadioField
          label={t('exports:resourceName.label')}
          hint={t('exports:resourceName.hint')}
          value={chosen}
          onValue={setChosen}
          options={(['current', 'earlier'] as const).map((value) => ({
            value,
            label: choices[value].name,
            help: t(`exports:resourceName.${value}`),
          }))}
        />
      )}
      {shown !== null && (
        <div className="max-h-96 overflow-y-auto">
          <CodeBlock text={shown} label={label} copy={t('ui:copy')} copied={t('ui:copied')} />
        </div>
      )}
    </>
  );
}
