import { Check, ChevronsDownUp, ChevronsUpDown, Copy, Download } from 'lucide-react';
import { useMemo, useState, type ReactNode } from 'react';
import { likelyFormats, type BodyFormat } from '#domain/messages/bodies/body-format.ts';
import { initialFolds, lineText, type BodyLine } from '#domain/messages/bodies/lines.ts';
import { textOf } from '#domain/messages/bodies/utf8.ts';
import { IconButton } from '#ui/button.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { DifferenceView } from './difference-view.tsx';
import { HexView } from './hex-view.tsx';
import { TextView } from './text-view.tsx';
import { TreeView } from './tree-view.tsx';
import { textLines, useDecodedBodies, type Body } from './use-decoded-bodies.ts';

interface BodyViewProps {
  readonly body: Body;
  /** An earlier form of it. With one, the view shows what differs. */
  readonly compared?: { readonly before: Body; readonly titles: readonly [before: string, after: string] } | undefined;
  /** The content type from a header; empty if there is none. */
  readonly contentType: string;
  readonly protobuf: {
    /** `certain` puts it before the other formats, and `likely` only before text and bytes. */
    readonly odds: 'certain' | 'likely' | 'unlikely';
    /** Shown above the fields. */
    readonly controls: ReactNode;
  };
  readonly onDownload?: (() => void) | undefined;
}

const forms: readonly BodyFormat[] = ['text', 'json', 'msgpack', 'cbor', 'protobuf', 'hex'];

/**
 * Shows a body in its most likely format, and in others on demand. The bytes are untrusted and never rendered as
 * markup.
 */
export function BodyView({ body, compared, contentType, protobuf, onDownload }: BodyViewProps) {
  const { t } = useTranslation();
  const [chosen, choose] = useState<BodyFormat | null>(null);
  const [folds, setFolds] = useState<'none' | 'some' | 'all'>('some');
  const before = compared?.before;
  const bodies = useMemo(() => (before === undefined ? [body] : [body, before]), [body, before]);
  const likely = useMemo(() => sharedFormats(bodies, contentType, protobuf.odds), [bodies, contentType, protobuf.odds]);
  const read = useDecodedBodies(bodies, chosen === null ? likely : [chosen]);
  const lines = read?.lines[0] ?? null;
  const sides = useMemo(
    () =>
      read === null || before === undefined
        ? null
        : bodies.map(({ bytes }, at) => textLines(read.form, bytes, read.lines[at] ?? null)),
    [read, bodies, before],
  );
  const isFolded = useMemo(
    () => folds === 'all' || (folds === 'some' && initialFolds(lines ?? []).size > 0),
    [folds, lines],
  );
  return (
    <div className="flex min-h-0 flex-col rounded-control border border-line bg-canvas">
      <div className="flex shrink-0 items-center px-1 pt-1">
        <select
          aria-label={t('messages:body.as')}
          value={chosen ?? read?.form ?? likely[0]}
          onChange={({ target }) => choose(forms.find((form) => form === target.value) ?? null)}
          className="type-small mr-auto field-sizing-content h-7 rounded-control bg-canvas px-1 text-text-2 hover:text-text"
        >
          {forms.map((form) => (
            <option key={form} value={form}>
              {t(`messages:body.forms.${form}`)}
            </option>
          ))}
        </select>
        {sides === null && lines?.some(({ depth }) => depth > 1) && (
          <IconButton
            label={t(isFolded ? 'messages:body.expandAll' : 'messages:body.collapseAll')}
            onClick={() => setFolds(isFolded ? 'none' : 'all')}
          >
            {isFolded ? <ChevronsUpDown size={14} aria-hidden /> : <ChevronsDownUp size={14} aria-hidden />}
          </IconButton>
        )}
        {sides === null && read !== null && <CopyButton text={() => copiedText(read.form, body.bytes, lines)} />}
        {sides === null && onDownload && (
          <IconButton label={t('messages:body.download')} onClick={onDownload}>
            <Download size={14} aria-hidden />
          </IconButton>
        )}
      </div>
      {read?.form === 'protobuf' && <div className="px-2 pt-1">{protobuf.controls}</div>}
      {read === null ? (
        <Skeleton label={t('ui:loading')} lines={4} />
      ) : compared && sides?.[0] && sides[1] ? (
        <DifferenceView titles={compared.titles} before={sides[1]} after={sides[0]} isStructure={lines !== null} />
      ) : read.form === 'hex' ? (
        <HexView bytes={body.bytes} />
      ) : read.form === 'text' ? (
        sides === null ? (
          <TextView bytes={body.bytes} />
        ) : (
          <p className="p-2 text-text-2">{t('messages:body.notUtf8')}</p>
        )
      ) : lines === null || sides !== null ? (
        <p className="p-2 text-text-2">{t('messages:body.invalid')}</p>
      ) : (
        <TreeView lines={lines} folds={folds} />
      )}
    </div>
  );
}

/** The formats that all bodies may have, likeliest first. */
function sharedFormats(
  bodies: readonly Body[],
  contentType: string,
  odds: BodyViewProps['protobuf']['odds'],
): readonly BodyFormat[] {
  const [own = [], ...others] = bodies.map(({ bytes }) => likelyFormats(bytes, contentType));
  const shared = own.filter((form) => others.every((formats) => formats.includes(form)));
  if (odds === 'unlikely') return [...shared, 'hex'];
  const structures = shared.filter((form) => odds === 'likely' && form !== 'text' && form !== 'hex');
  return [...structures, 'protobuf', 'hex'];
}

/** Text is copied as it is stored. */
function copiedText(form: BodyFormat, bytes: Uint8Array, lines: readonly BodyLine[] | null): string {
  if (form === 'hex') return bytes.toHex();
  return lines === null || form === 'json' ? (textOf(bytes) ?? bytes.toHex()) : lines.map(lineText).join('\n');
}

/** A page on plain HTTP has no clipboard, and a frame only if its host allows it. */
function CopyButton({ text }: { readonly text: () => string }) {
  const { t } = useTranslation();
  const [state, setState] = useState<'ready' | 'copied' | 'refused'>('ready');
  if (!('clipboard' in navigator)) return null;
  const copy = () =>
    navigator.clipboard.writeText(text()).then(
      () => setState('copied'),
      () => setState('refused'),
    );
  return (
    <IconButton
      label={t(state === 'copied' ? 'ui:copied' : 'ui:copy')}
      disabled={state === 'refused'}
      onClick={() => void copy()}
      onBlur={() => state === 'copied' && setState('ready')}
    >
      {state === 'copied' ? <Check size={14} aria-hidden /> : <Copy size={14} aria-hidden />}
    </IconButton>
  );
}
