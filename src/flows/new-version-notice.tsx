import { useEngineState } from '#state/engine/use-engine-state.ts';
import { reloadWithInput } from '#state/stored/kept-input.ts';
import { UpgradeNotice } from '#widgets/upgrade-notice.tsx';

/** For a dialog whose input survives a reload. It covers the banner, and closing it would discard the input. */
export function NewVersionNotice() {
  return useEngineState().wrongBuild && <UpgradeNotice onReload={reloadWithInput} />;
}
