import { jsonText } from '../../../domain/config/schema/json-text';
import type { UnknownField } from '../../../domain/config/schema/read';
import { normalizeForTools } from '../../../domain/config/stream/effective';
import type { StreamConfig } from '../../../domain/config/stream/fields';
import { kubernetesStream } from '../../../domain/config/stream/kubernetes';
import { natsStreamAdd, natsStreamEdit } from '../../../domain/config/stream/nats-command';
import { terraformStream } from '../../../domain/config/stream/terraform';
import { streamRequest } from '../../../domain/config/stream/wire';
import { printable } from '../../../lib/plain-json';
import { formatList } from '../../../text/locale';
import type { Translate } from '../../../ui/translate';
import type { ExportForm, ExportText } from '../exports-panel';
import type { FormTexts } from '../form/form-texts';

/** Exports a stream's configuration in the formats of other tools. */
export function streamExports(
  t: Translate,
  texts: FormTexts,
  config: StreamConfig,
  unknown: readonly UnknownField[],
  isEdit: boolean,
): Readonly<Record<ExportForm, ExportText>> {
  const named = (fields: readonly string[]) => formatList(fields.map(texts.label), 'comma');
  const note = (missing: readonly string[]) =>
    missing.length === 0 ? '' : t('wizard:review.missing', { fields: named(missing) });
  const add = natsStreamAdd(config);
  const kubernetes = kubernetesStream(config);
  const terraform = terraformStream(config);
  return {
    cli: isEdit
      ? { text: natsStreamEdit(config), note: '' }
      : {
          text: add.text,
          note: add.byFile.length === 0 ? '' : t('wizard:review.byFile', { fields: named(add.byFile) }),
        },
    json: { text: printable(jsonText(streamRequest(normalizeForTools(config), unknown))), note: '' },
    kubernetes: { text: kubernetes.text, note: note(kubernetes.missing) },
    terraform: { text: terraform.text, note: note(terraform.missing) },
  };
}
