import { ChevronDown, ChevronRight } from 'lucide-react';
import { use, useMemo, useState } from 'react';
import { initialFolds, visibleLines, type BodyLine } from '#domain/messages/bodies/lines.ts';
import { literalContent } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';
import { VirtualLines } from '#ui/virtual-lines.tsx';
import { markClass, Marked, MarksContext } from './marked.tsx';

/** Maximum characters shown of one value. */
const maxValueLength = 2000;

interface TreeViewProps {
  readonly lines: readonly BodyLine[];
  /** Which containers begin folded. `some`: the deep ones of a long value. */
  readonly folds: 'none' | 'some' | 'all';
}

/** Shows a structured value line by line, with foldable containers. */
export function TreeView({ lines, folds }: TreeViewProps) {
  const { t } = useTranslation();
  const first = useMemo(
    () => (folds === 'none' ? new Set<number>() : folds === 'all' ? containers(lines) : initialFolds(lines)),
    [lines, folds],
  );
  const [changed, setChanged] = useState({ from: first, set: first });
  const folded = changed.from === first ? changed.set : first;
  const visible = useMemo(() => visibleLines(lines, folded), [lines, folded]);
  const toggle = (index: number) => {
    const set = new Set(folded);
    if (!set.delete(index)) set.add(index);
    setChanged({ from: first, set });
  };
  return (
    <VirtualLines
      label={t('messages:body.structure')}
      count={visible.length}
      line={(at) => {
        const index = visible[at] ?? 0;
        const line = lines[index];
        return line && <TreeLine line={line} folded={folded.has(index)} onToggle={() => toggle(index)} />;
      }}
    />
  );
}

/** All containers except the outermost. */
function containers(lines: readonly BodyLine[]): ReadonlySet<number> {
  return new Set(
    lines.flatMap(({ content, depth }, index) =>
      content.kind === 'open' && content.size > 0 && depth > 0 ? [index] : [],
    ),
  );
}

interface TreeLineProps {
  readonly line: BodyLine;
  readonly folded: boolean;
  readonly onToggle: () => void;
}

export const inks = {
  text: 'text-ok-ink',
  number: 'text-busy-ink',
  word: 'text-warn-ink',
  bytes: 'text-text-2',
} as const;

function TreeLine({ line: { depth, name, content, comma }, folded, onToggle }: TreeLineProps) {
  const { t } = useTranslation();
  const { field } = use(MarksContext);
  const canFold = content.kind === 'open' && content.size > 0;
  const end = content.kind === 'open' && content.bracket === '{' ? '}' : ']';
  return (
    <span className="flex">
      <span style={{ width: `${String(Math.min(depth, 40) * 2)}ch` }} className="shrink-0" />
      {canFold ? (
        <button
          type="button"
          aria-expanded={!folded}
          aria-label={t(folded ? 'messages:body.expand' : 'messages:body.collapse', {
            name: literalContent(name ?? ''),
          })}
          onClick={onToggle}
          className="-my-1 flex size-6 shrink-0 items-center justify-center text-text-3 hover:text-text focus-visible:focus-ring-inset"
        >
          {folded ? <ChevronRight size={12} aria-hidden /> : <ChevronDown size={12} aria-hidden />}
        </button>
      ) : (
        <span className="w-6 shrink-0" />
      )}
      {name !== null && (
        <>
          <bdi>
            <Marked text={JSON.stringify(name)} />
          </bdi>
          <span className="text-text-3">:&nbsp;</span>
        </>
      )}
      {content.kind === 'value' ? (
        <bdi className={field?.name === name && field.value === content.text ? markClass : inks[content.type]}>
          <Marked text={shown(content.type === 'text' ? JSON.stringify(content.text) : content.text)} />
        </bdi>
      ) : (
        <span className="text-text-3">
          {content.bracket}
          {content.kind === 'open' && (folded || content.size === 0) && (
            <>
              {content.size > 0 && (
                <span className="px-[1ch]">{t('messages:body.items', { count: content.size })}</span>
              )}
              {end}
            </>
          )}
        </span>
      )}
      {comma && !(content.kind === 'open' && !folded && content.size > 0) && <span className="text-text-3">,</span>}
    </span>
  );
}

/** Truncates very long values; the text view shows them in full. */
function shown(text: string): string {
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}
