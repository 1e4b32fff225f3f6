import i18next from 'i18next';
import { StrictMode, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { invariant } from '#lib/invariant.ts';
import type { EmbedError } from '#sdk/protocol.ts';
import { translate } from '#text/translator.ts';
import { keepFocus } from '#ui/keep-focus.ts';
import { FrameRoot, type FrameRootProps } from './frame-root.tsx';
import { errorOf, type ProblemCode, type ProblemSource } from './problems.ts';

/** What a frame shows. Every problem that appears in it is also sent to the host. */
export class FrameView {
  readonly #root: Root;
  readonly #tell: (error: EmbedError) => void;
  #props: FrameRootProps = {
    problems: {},
    pages: null,
    onRetry: () => undefined,
    onDismiss: (source) => this.setProblem(source, null),
  };

  constructor(tell: (error: EmbedError) => void) {
    const element = document.getElementById('root');
    invariant(element !== null, 'every document has a root');
    keepFocus();
    this.#root = createRoot(element);
    this.#tell = tell;
    this.#draw({});
  }

  setProblem(source: ProblemSource, code: ProblemCode | null, detail = ''): void {
    const { [source]: before, ...others } = this.#props.problems;
    if ((before?.code ?? null) === code) return;
    this.#draw({ problems: code === null ? others : { ...others, [source]: { code, detail } } });
    if (code !== null) this.#tell(errorOf({ code, detail }, translate(i18next.t)));
  }

  showPages(pages: ReactNode): void {
    this.#draw({ pages });
  }

  /** At once, so that whatever the pages save on their way out can be cleared next. */
  removePages(): void {
    flushSync(() => this.#draw({ pages: null }));
  }

  setRetry(onRetry: () => void): void {
    this.#draw({ onRetry });
  }

  #draw(change: Partial<FrameRootProps>): void {
    this.#props = { ...this.#props, ...change };
    this.#root.render(
      <StrictMode>
        <FrameRoot {...this.#props} />
      </StrictMode>,
    );
  }
}
