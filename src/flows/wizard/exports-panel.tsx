import { useState } from 'react';
import { accountAndDomainOf } from '../../domain/actions/commands/account-of';
import type { Command } from '../../domain/actions/commands/command';
import { withDomainOption } from '../../domain/base/shell';
import { CodeBlock } from '../../ui/code-block';
import { Panel } from '../../ui/panel';
import { Segmented } from '../../ui/segmented';
import { useTranslation } from '../../ui/translate';

const forms = ['cli', 'json', 'kubernetes', 'terraform'] as const;
export type ExportForm = (typeof forms)[number];

/** A configuration exported for another tool. */
export interface ExportText {
  readonly text: string;
  /** A caveat about the export; empty if it is complete. */
  readonly note: string;
}

interface ExportsPanelProps {
  readonly exports: Readonly<Record<ExportForm, ExportText>>;
  /** The command to be sent. It supplies the domain, which is not part of any configuration. */
  readonly command: Command;
}

/** Shows the configuration in the formats of other tools, ready to copy. */
export function ExportsPanel({ exports, command }: ExportsPanelProps) {
  const { t } = useTranslation();
  const [form, setForm] = useState<ExportForm>('cli');
  const { text, note } = exports[form];
  const place = accountAndDomainOf(command);
  const shown = form === 'cli' && place !== null ? withDomainOption(place.domain, text) : text;
  return (
    <Panel
      title={t('wizard:review.exports')}
      right={
        <Segmented
          label={t('wizard:review.copyAs')}
          current={form}
          options={forms.map((id) => ({ id, label: t(`wizard:review.form.${id}`) }))}
          onChoose={setForm}
        />
      }
    >
      <div className="flex flex-col gap-2" data-testid="wizard-export" data-form={form}>
        {note !== '' && <p className="text-warn-ink">{note}</p>}
        <div className="max-h-96 overflow-y-auto">
          <CodeBlock text={shown} label={t(`wizard:review.form.${form}`)} copy={t('ui:copy')} copied={t('ui:copied')} />
        </div>
      </div>
    </Panel>
  );
}
