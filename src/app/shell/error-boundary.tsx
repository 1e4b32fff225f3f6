import { Component, type ReactNode } from 'react';
import { reloadWithInput } from '#state/stored/kept-input.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

interface Props {
  /** The error is cleared when this value changes. */
  readonly place: string;
  /** For children that are a dialog: the error is then shown as one. */
  readonly onClose?: () => void;
  readonly children: ReactNode;
}

interface ErrorBoundaryState {
  readonly failed: { readonly text: string } | null;
}

/** Keeps the shell rendered when a screen throws. */
export class ErrorBoundary extends Component<Props, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { failed: null };

  static getDerivedStateFromError(reason: unknown): ErrorBoundaryState {
    return { failed: { text: reason instanceof Error ? `${reason.name}: ${reason.message}` : 'unknown' } };
  }

  override componentDidUpdate(before: Props) {
    if (before.place !== this.props.place && this.state.failed !== null) this.setState({ failed: null });
  }

  override render() {
    if (this.state.failed === null) return this.props.children;
    const { onClose } = this.props;
    const failure = <Failure {...this.state.failed} onRetry={() => this.setState({ failed: null })} />;
    return onClose === undefined ? failure : <FailureDialog onClose={onClose}>{failure}</FailureDialog>;
  }
}

function FailureDialog({ onClose, children }: { readonly onClose: () => void; readonly children: ReactNode }) {
  const { t } = useTranslation();
  return (
    <Dialog title={t('shell:product')} closeLabel={t('ui:close')} onClose={onClose}>
      {children}
    </Dialog>
  );
}

/** Matches the errors that Chromium, Firefox and WebKit throw when a chunk fails to load. */
const chunkLoadError = /dynamically imported module|Importing a module script failed/;

function Failure({ text, onRetry }: { readonly text: string; readonly onRetry: () => void }) {
  const { t } = useTranslation();
  const isChunkLoadError = chunkLoadError.test(text);
  const kind = isChunkLoadError ? 'unloaded' : 'fault';
  return (
    <div className="max-w-3xl p-5">
      <Notice
        tone="crit"
        announce
        title={t(`shell:error.${kind}.title`)}
        code={{ text, label: t('shell:error.detail'), copy: t('ui:copy'), copied: t('ui:copied') }}
        actions={
          // Browsers and React cache a failed import until the page is reloaded.
          isChunkLoadError ? (
            <Button onClick={reloadWithInput}>{t('shell:banner.reload')}</Button>
          ) : (
            <Button onClick={onRetry}>{t('ui:retry')}</Button>
          )
        }
      >
        {t(`shell:error.${kind}.body`)}
      </Notice>
    </div>
  );
}
