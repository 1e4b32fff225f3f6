import { useState } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import type { SchemaFault } from '#domain/messages/protobuf/schema-fault.ts';
import type { ProtobufSchemas } from '#domain/messages/protobuf/schemas.ts';
import type { Result } from '#lib/result.ts';
import { useSaveSchemas } from '#state/messages/use-schemas.ts';
import { formatBytes } from '#text/format.ts';
import { shorten, literal } from '#text/literal.ts';
import { withLabel, formatList } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeQueryFailure } from '#flows/account/failure-text.ts';

type SchemaChange = Partial<Omit<ProtobufSchemas, 'revision'>>;

/** Makes one change after another to an account's schemas, and says why the latest has failed. */
export function useSchemaChange(account: AccountId, stored: ProtobufSchemas | null) {
  const { t } = useTranslation();
  const save = useSaveSchemas(account);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);

  async function attempt(
    before: ProtobufSchemas,
    make: (before: ProtobufSchemas) => Promise<Result<SchemaChange, SchemaFault>>,
  ) {
    const made = await make(before);
    if (!made.ok) return describeSchemaFault(t, made.error);
    const saved = await save({ ...before, ...made.value });
    if (!saved.ok) return describeQueryFailure(t, saved.error);
    return saved.value === 'saved' ? null : t(`protobuf:${saved.value}`);
  }
  return {
    /** Why no change can be made now. */
    refused: isBusy || stored === null ? t('ui:loading') : undefined,
    notice: problem !== null && (
      <Notice tone="warn" title={<span className="wrap-anywhere">{problem}</span>} announce />
    ),
    /** Resolves with whether the change is saved. */
    change: async (make: Parameters<typeof attempt>[1]): Promise<boolean> => {
      if (stored === null) return false;
      setBusy(true);
      // The parser is loaded on demand, which can fail.
      const failure = await attempt(stored, make).catch(() => t('protobuf:notSaved'));
      setProblem(failure);
      setBusy(false);
      return failure === null;
    },
  };
}

export type SchemaChanges = ReturnType<typeof useSchemaChange>;

function describeSchemaFault(t: Translate, fault: SchemaFault): string {
  const file = shorten(literal(fault.file), 200);
  return withLabel(
    fault.line === null ? file : t('protobuf:fault.line', { file, line: String(fault.line) }),
    describeCause(t, fault),
  );
}

function describeCause(t: Translate, fault: SchemaFault): string {
  const text = (words: string) => shorten(literal(words), 300);
  switch (fault.kind) {
    case 'syntax':
    case 'invalid':
      return t(`protobuf:fault.${fault.kind}`, { detail: text(fault.detail) });
    case 'unknownType': {
      const values = { name: text(fault.name), imports: text(formatList(fault.imports)) };
      return t(fault.imports.length === 0 ? 'protobuf:fault.unknownType' : 'protobuf:fault.missingImport', values);
    }
    case 'duplicate':
      return t('protobuf:fault.duplicate', { name: text(fault.name), other: text(fault.other) });
    case 'fileTooLarge':
    case 'allTooLarge':
      return t(`protobuf:fault.${fault.kind}`, { limit: formatBytes(fault.limit) });
    case 'notSchema':
    case 'notUnicode':
    case 'circle':
      return t(`protobuf:fault.${fault.kind}`);
  }
}
