import type { Tenancy } from '../collect/tenancy';
import type { Transport } from '../transport/transport';
import type { EngineDeps } from './deps';
import type { ConnectRequest } from './protocol';
import type { EngineView } from './topics';
import type { TrendView } from './trend-view';

export interface SessionDeps {
  readonly engine: EngineDeps;
  readonly transport: Transport;
  readonly request: ConnectRequest;
  /** Set if the user sees only its own account. */
  readonly tenancy?: Tenancy;
  readonly trends?: TrendView;
  readonly onView: (view: EngineView) => void;
  /** Part of {@link EngineSession.status} changed. */
  readonly onStatus: () => void;
  /** The address now leads to a different cluster, so this session's model is wrong. */
  readonly onOther: () => void;
  readonly onError: (error: unknown) => void;
}
