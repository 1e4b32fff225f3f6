import type { Tenancy } from '../../collect/access/tenancy';
import type { ConnectRequest } from '../../contract/features/sign-in';
import type { Transport } from '../../transport/transport';
import type { EngineDeps } from '../deps';
import type { EngineView } from './engine-view';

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
