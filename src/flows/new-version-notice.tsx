import { reloadWithInput } from '../state/kept-input';
import { useEngineState } from '../state/use-engine-state';
import { UpgradeNotice } from '../widgets/upgrade-notice';

/** For a dialog whose input survives a reload. It covers the banner, and closing it would discard the input. */
export function NewVersionNotice() {
  return useEngineState().wrongBuild && <UpgradeNotice onReload={reloadWithInput} />;
}
