import type { ConsumerConfig } from '../../../domain/config/consumer/fields';
import { kubernetesConsumer } from '../../../domain/config/consumer/kubernetes';
import { natsConsumerAdd, natsConsumerEdit } from '../../../domain/config/consumer/nats-command';
import { terraformConsumer } from '../../../domain/config/consumer/terraform';
import { consumerSettings } from '../../../domain/config/consumer/wire';
import { jsonText } from '../../../domain/config/schema/json-text';
import type { UnknownField } from '../../../domain/config/schema/read';
import { printable } from '../../../lib/plain-json';
import { formatList } from '../../../text/locale';
import type { Translate } from '../../../ui/translate';
import type { ExportForm, ExportText } from '../exports-panel';
import type { FormTexts } from '../form/form-texts';

/** Exports a consumer's configuration in the formats of other tools. */
export function consumerExports(
  t: Translate,
  texts: FormTexts,
  stream: string,
  config: ConsumerConfig,
  unknown: readonly UnknownField[],
  isEdit: boolean,
): Readonly<Record<ExportForm, ExportText>> {
  const named = (fields: readonly string[]) => formatList(fields.map(texts.label), 'comma');
  const note = (missing: readonly string[]) =>
    missing.length === 0 ? '' : t('wizard:review.missing', { fields: named(missing) });
  const add = natsConsumerAdd(stream, config);
  const kubernetes = kubernetesConsumer(stream, config);
  const terraform = terraformConsumer(stream, config);
  return {
    cli: isEdit
      ? { text: natsConsumerEdit(stream, config), note: '' }
      : {
          text: add.text,
          note: add.byFile.length === 0 ? '' : t('wizard:review.byFile', { fields: named(add.byFile) }),
        },
    json: { text: printable(jsonText(consumerSettings(config, unknown))), note: '' },
    kubernetes: { text: kubernetes.text, note: note(kubernetes.missing) },
    terraform: { text: terraform.text, note: note(terraform.missing) },
  };
}
