import { useEngineState } from '../state/engine/use-engine-state';
import { reloadWithInput } from '../state/stored/kept-input';
import { UpgradeNotice } from '../widgets/upgrade-notice';

/** For a dialog whose input survives a reload. It covers the banner, and closing it would discard the input. */
export function NewVersionNotice() {
  return useEngineState().wrongBuild && <UpgradeNotice onReload={reloadWithInput} />;
}
