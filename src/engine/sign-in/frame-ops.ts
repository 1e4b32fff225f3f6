import { err, ok } from '../../lib/result';
import type { EngineDeps } from '../deps';
import type { OpHandlers } from '../serving/op-server';
import type { SessionHolder } from '../session/session-holder';
import { FrameCredentials } from './frame-credentials';

/** What only a frame asks of its engine. */
export class FrameOps {
  readonly #deps: EngineDeps;
  #credentials: FrameCredentials | null = null;

  constructor(deps: EngineDeps) {
    this.#deps = deps;
  }

  readonly connectTransport: EngineDeps['connectTransport'] = (...args) =>
    (this.#credentials ?? this.#deps).connectTransport(...args);

  handlers(holder: SessionHolder): Partial<OpHandlers> {
    return {
      frameKey: async () => {
        const created = this.#credentials ?? (await FrameCredentials.create(this.#deps));
        // Of two calls at once, the first one's key counts.
        this.#credentials ??= created;
        return ok(this.#credentials.publicKey);
      },
      renew: async (credentials, { signal }) => {
        const { session } = holder;
        if (session === null || this.#credentials === null) return err({ code: 'notAvailable' });
        return this.#credentials.renew(session, credentials, signal);
      },
    };
  }
}
