import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useEngine } from '#state/engine/engine-context.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useWidth } from '#ui/use-width.ts';
import { readWallSettings } from '#widgets/wall/wall-settings.ts';
import { openFrame } from './open-frame.ts';
import type { RunningPreview } from './preview-document.tsx';

const screen = { long: 1920, short: 1080 };

/** The wall of an address's query, with live data on a 1080p screen that is scaled to fit. */
export function WallFrame({ query, isPortrait }: { readonly query: string; readonly isPortrait: boolean }) {
  const { t } = useTranslation();
  const client = useEngine();
  const box = useRef<HTMLDivElement>(null);
  const parent = useRef<HTMLDivElement>(null);
  const available = useWidth(box);
  const [preview, setPreview] = useState<RunningPreview | 'failed' | null>(null);
  // A layout effect, because it must end before the frame leaves the page.
  useLayoutEffect(
    () => (parent.current === null ? undefined : openFrame(parent.current, client, setPreview)),
    [client],
  );
  useEffect(() => {
    if (preview !== 'failed') preview?.show(readWallSettings(query).settings);
  }, [preview, query]);
  const [width, height] = isPortrait ? [screen.short, screen.long] : [screen.long, screen.short];
  // As high in both orientations where there is room, so that nothing below it moves.
  const zoom = Math.min(available / width, Math.max((available * screen.short) / screen.long, 480) / height, 0.5);
  return (
    <div ref={box}>
      {preview === 'failed' && <Notice tone="unknown" title={t('walls:preview.failed')} />}
      <div
        role="img"
        aria-label={t('walls:preview.title')}
        hidden={preview === 'failed'}
        data-testid="wall-preview"
        className="mx-auto overflow-hidden rounded-control outline outline-line-strong"
        style={{ width: width * zoom, height: height * zoom }}
      >
        <div ref={parent} inert className="origin-top-left" style={{ width, height, scale: String(zoom) }} />
      </div>
    </div>
  );
}
