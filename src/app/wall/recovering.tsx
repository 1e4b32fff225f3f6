import { Component, type ReactNode } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import { WallMessage } from '#pages/wall/wall-message.tsx';
import { useTranslation } from '#ui/translate.ts';
import { reloadSafely } from './reload.ts';

const retryPause: DurationMs = 10_000;
/** Failures in a row after which the document is loaded again. */
const maxFailures = 3;

interface Props {
  readonly mayReload: boolean;
  readonly children: ReactNode;
}

/** Says that the wall could not be drawn, and draws it again by itself. */
export class Recovering extends Component<Props, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false };
  #failures = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  static getDerivedStateFromError() {
    return { hasFailed: true };
  }

  override componentDidCatch() {
    this.#failures += 1;
    if (this.#failures >= maxFailures && this.props.mayReload) void reloadSafely('any', new AbortController().signal);
    this.#after(() => {
      this.setState({ hasFailed: false });
      this.#after(() => (this.#failures = 0));
    });
  }

  override componentWillUnmount() {
    clearTimeout(this.#timer);
  }

  override render() {
    return this.state.hasFailed ? <Failure /> : this.props.children;
  }

  #after(act: () => void) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(act, retryPause);
  }
}

function Failure() {
  const { t } = useTranslation();
  return <WallMessage tone="warn" title={t('wall-status:notLive')} lines={[t('wall-status:drawingFailed')]} />;
}
