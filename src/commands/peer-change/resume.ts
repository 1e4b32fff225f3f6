import type { Outcome } from '#domain/actions/commands/command.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { realSettingsOf } from '#domain/cluster/model/real-settings.ts';
import { withRealSettings } from '#domain/config/stream/temporary.ts';
import type { Run } from '#domain/runs/run.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { actingFor } from '#commands/interlock/audited.ts';
import { streamClient } from '#commands/stream-client.ts';
import { notCompared, PeerChangeRun, type RunDeps } from './peer-changes.ts';

/** An earlier session has begun it, and has not said whether it needed temporary settings. */
class ResumedPeerChange extends PeerChangeRun {
  override mustRevert = true;

  override async revert(signal: AbortSignal): Promise<boolean> {
    const { deps, stream } = this;
    if (!this.mustRevert || stream === null || !(await isPlain(deps, stream))) return super.revert(signal);
    this.mustRevert = false;
    if (this.outcome !== null) this.outcome = notCompared;
    return true;
  }
}

/** Without access to the account, the system account sees this too. */
async function isPlain(deps: PipelineDeps, stream: StreamKey): Promise<boolean> {
  const found = await streamClient(deps, streamPlace(stream)).find(streamDetailReply);
  if (found.ok) return found.value === null || withRealSettings(found.value.config) === found.value.config;
  const modelled = deps.model()?.streams.get(stream);
  return modelled?.config != null && realSettingsOf(modelled) === null;
}

/** After a restart of the service. What the stream held before is no longer known, so it cannot be compared. */
export function resumePeerChange(whole: RunDeps, earlier: Run, stream: StreamKey): Promise<void> {
  const deps = actingFor(whole, earlier.person ?? undefined);
  const work = async (signal: AbortSignal): Promise<Outcome> =>
    (await run.revert(signal)) ? notCompared : { kind: 'notVerified', reason: 'settingsLeft' };
  const run = new ResumedPeerChange(deps, stream, { kind: 'streamUpdate', stream, config: '' }, work);
  run.list(earlier);
  whole.peerChanges.adopt(stream, run);
  return run.runner.start();
}
