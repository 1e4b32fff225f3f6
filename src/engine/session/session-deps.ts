import type { Tenancy } from '#collect/access/tenancy.ts';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import type { Transport } from '#transport/transport.ts';
import type { EngineDeps } from '#engine/deps.ts';
import type { EngineView } from './engine-view.ts';

export interface SessionDeps {
  readonly engine: EngineDeps;
  readonly transport: Transport;
  readonly request: ConnectRequest;
  /** Set if the user sees only its own account. */
  readonly tenancy?: Tenancy;
  readonly onView: (view: EngineView) => void;
  /** Part of {@link EngineSession.status} changed. */
  readonly onStatus: () => void;
  /** The address now leads to a different cluster, so this session's model is wrong. */
  readonly onOther: () => void;
  readonly onError: (error: unknown) => void;
}
