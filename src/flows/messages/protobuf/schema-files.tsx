import { X } from 'lucide-react';
import { useRef } from 'react';
import type { ProtobufTypes } from '#domain/messages/protobuf/protobuf-types.ts';
import type { SchemaFault } from '#domain/messages/protobuf/schema-fault.ts';
import { type Result, ok } from '#lib/result.ts';
import { fullName } from '#text/name-label.ts';
import { IconButton, Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import type { SchemaChanges } from './use-schema-change.tsx';

const loadCompiler = () => import('#domain/messages/protobuf/change-files.ts');

const asChange = (compiled: Result<string, SchemaFault>) =>
  compiled.ok ? ok({ descriptors: compiled.value }) : compiled;

/** Lists an account's schema files, and adds and removes them. */
export function SchemaFiles({
  types,
  changes,
}: {
  readonly types: ProtobufTypes | null;
  readonly changes: SchemaChanges;
}) {
  const { t } = useTranslation();
  const { change, refused } = changes;
  const add = (files: readonly File[]) =>
    void change(async ({ descriptors }) => asChange(await (await loadCompiler()).addSchemaFiles(descriptors, files)));
  const remove = (name: string) =>
    void change(async ({ descriptors }) => asChange((await loadCompiler()).removeSchemaFile(descriptors, name)));
  return (
    <section className="flex flex-col gap-2">
      <h3 className="type-label text-text-3">{t('protobuf:files.title')}</h3>
      <p className="text-text-2">{t('protobuf:files.lead')}</p>
      <div className="flex flex-wrap gap-2">
        <Picker label={t('protobuf:files.add')} isFolder={false} refused={refused} onFiles={add} />
        <Picker label={t('protobuf:files.addFolder')} isFolder refused={refused} onFiles={add} />
      </div>
      <ul className="max-h-64 divide-y divide-line overflow-y-auto empty:hidden">
        {types?.files.map(({ name, types: names }) => (
          <li key={name} data-testid="schema-file" className="flex items-center gap-2">
            <Name text={name} className="type-mono mr-auto" />
            <span className="type-small shrink-0 text-text-3">
              {t('protobuf:files.types', { count: names.length })}
            </span>
            <IconButton
              label={t('protobuf:files.remove', { name: fullName(name) })}
              disabled={refused !== undefined}
              onClick={() => remove(name)}
            >
              <X size={14} aria-hidden />
            </IconButton>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface PickerProps {
  readonly label: string;
  readonly isFolder: boolean;
  readonly refused: string | undefined;
  readonly onFiles: (files: readonly File[]) => void;
}

/** Of a folder, it takes only the `.proto` files. A folder without any yields its first file, whose fault then says so. */
function Picker({ label, isFolder, refused, onFiles }: PickerProps) {
  const input = useRef<HTMLInputElement>(null);
  const take = (target: HTMLInputElement) => {
    const all = [...(target.files ?? [])];
    const wanted = all.filter(({ name }) => !isFolder || /^[^.].*\.proto$/i.test(name));
    // The same files can be chosen again once they are corrected.
    target.value = '';
    if (all.length > 0) onFiles(wanted.length > 0 ? wanted : all.slice(0, 1));
  };
  return (
    <>
      <Button refused={refused} onClick={() => input.current?.click()}>
        {label}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        {...(isFolder && { webkitdirectory: '' })}
        onChange={({ target }) => take(target)}
      />
    </>
  );
}
