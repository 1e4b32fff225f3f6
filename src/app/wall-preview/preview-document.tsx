import { createRoot } from 'react-dom/client';
import { Wall } from '#pages/wall/wall.tsx';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { setTimeZone } from '#text/locale.ts';
import { setMessageContext, useTranslation } from '#ui/translate.ts';
import { setClockOffset } from '#ui/use-now.ts';
import type { WallSettings } from '#widgets/wall/wall-settings.ts';
import { preferredLanguage } from '#app/i18n/language.ts';
import { loadPageMessages, showLanguage, startI18n } from '#app/i18n/start.ts';
import { ClusterNames } from '#app/shell/cluster-names.tsx';
import { livenessOf } from '#app/wall/liveness-of.ts';
import { useCondition } from '#app/wall/use-condition.ts';

/**
 * The script of the preview's frame. Language, time zone and theme are global, so the frame runs its own instance of
 * every module, and shares only the console's engine client.
 */

export interface RunningPreview {
  readonly show: (settings: WallSettings) => void;
  /** Call while the frame is still in its page. */
  readonly close: () => void;
}

declare global {
  interface WindowEventMap {
    'conclave-preview': CustomEvent<(client: EngineClient) => RunningPreview>;
  }
}

/** The console imports this module only to learn its address. */
export const scriptUrl = import.meta.url;

window.dispatchEvent(new CustomEvent('conclave-preview', { detail: startPreview }));

function startPreview(client: EngineClient): RunningPreview {
  const container = document.body.appendChild(document.createElement('div'));
  container.id = 'root';
  const root = createRoot(container);
  if (client.home === 'service') setMessageContext('service');
  setClockOffset(client.state.getState().clockOffset);
  const stopClock = client.state.subscribe(({ clockOffset }) => setClockOffset(clockOffset));
  let shown = startI18n().then(loadPageMessages);
  let isClosed = false;
  return {
    show(settings) {
      shown = shown.then(async () => {
        await showLanguage(settings.language ?? preferredLanguage());
        if (isClosed) return;
        setTimeZone(settings.timeZone);
        document.documentElement.dataset['theme'] = settings.theme;
        root.render(
          <EngineProvider client={client}>
            <ClusterNames>
              <LiveWall settings={settings} />
            </ClusterNames>
          </EngineProvider>,
        );
      });
    },
    close() {
      isClosed = true;
      stopClock();
      root.unmount();
    },
  };
}

function LiveWall({ settings }: { readonly settings: WallSettings }) {
  const { t } = useTranslation();
  const liveness = livenessOf(t, useCondition(null));
  // The key starts the paging over.
  return liveness && <Wall key={JSON.stringify(settings)} settings={settings} liveness={liveness} notices={[]} />;
}
