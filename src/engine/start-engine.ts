import type { EngineDeps, WorkerPort } from './deps.ts';
import { sessionDispatch } from './dispatch.ts';
import { protocolVersion, type FromEngine, type ToEngine } from './protocol.ts';
import { servePage } from './serving/serve-page.ts';
import { SessionHolder } from './session/session-holder.ts';
import { FrameCredentials } from './sign-in/frame-credentials.ts';
import { signInOps } from './sign-in/sign-in-ops.ts';

/** The host's handle on a running engine. */
export interface RunningEngine {
  /** Reports an otherwise uncaught error. */
  fault(error: unknown): void;
  stop(): void;
}

/** Runs an engine for a single page, which signs in itself, until stopped. */
export function startEngine(port: WorkerPort, deps: EngineDeps): RunningEngine {
  const post = (message: FromEngine) => port.postMessage(message);
  post({ type: 'hello', protocol: protocolVersion, build: deps.build, entry: deps.entry });
  const frame = new FrameCredentials(deps);
  const holder = new SessionHolder({ ...deps, connectTransport: frame.connectTransport }, null);
  const closed = new AbortController();
  const own = signInOps(holder, frame);
  const page = servePage(holder, sessionDispatch(holder, { closed: closed.signal, service: null }, own), post);
  const listener = ({ data }: { readonly data: ToEngine }) => page.receive(data);
  port.addEventListener('message', listener);
  port.start?.();
  return {
    fault: holder.fault,
    stop() {
      port.removeEventListener('message', listener);
      holder.stop();
      page.close();
      closed.abort();
    },
  };
}
