import type { EngineClient } from '#state/engine/engine-client.ts';
import { scriptUrl, type RunningPreview } from './preview-document.tsx';

/** Without it, a blank frame is laid out in quirks mode. */
const doctype = '<!doctype html>';

/**
 * Starts the preview in a blank frame. No document of Conclave may be framed, but a blank frame loads none, and
 * inherits the page's security policy. Returns a function that removes the frame.
 */
export function openFrame(
  parent: HTMLElement,
  client: EngineClient,
  onLoaded: (preview: RunningPreview | 'failed') => void,
): () => void {
  const frame = Object.assign(document.createElement('iframe'), { className: 'size-full', tabIndex: -1 });
  let preview: RunningPreview | null = null;
  const fill = () => {
    const inner = frame.contentDocument;
    const view = inner?.defaultView;
    if (!inner || !view) return;
    // Each document may create the one policy that is allowed. This one returns two constants.
    const policy = view.trustedTypes?.createPolicy('conclave-worker', {
      createHTML: (_given: string) => doctype,
      createScriptURL: (_given: string) => scriptUrl,
    });
    // oxlint-disable-next-line typescript/no-deprecated -- the only way to set the mode of a blank document
    inner.write(policy?.createHTML('') ?? doctype);
    inner.close();
    view.addEventListener('conclave-preview', ({ detail: start }) => {
      preview = start(client);
      onLoaded(preview);
    });
    for (const { href } of document.styleSheets) {
      if (href !== null) inner.head.append(Object.assign(inner.createElement('link'), { rel: 'stylesheet', href }));
    }
    const script = Object.assign(inner.createElement('script'), { type: 'module' });
    script.src = policy?.createScriptURL('') ?? scriptUrl;
    script.addEventListener('error', () => onLoaded('failed'));
    inner.head.append(script);
  };
  frame.addEventListener('load', fill, { once: true });
  parent.append(frame);
  return () => {
    preview?.close();
    frame.remove();
  };
}
