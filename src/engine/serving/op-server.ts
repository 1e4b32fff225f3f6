import type { OpName, Ops } from '#contract/contract.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { plainJson } from '#lib/plain-json.ts';
import { err, type Result } from '#lib/result.ts';
import type { FromEngine, RequestMessage } from '#engine/protocol.ts';
import { describe } from '#engine/session/fault.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';

export interface OpCall {
  readonly signal: AbortSignal;
  /** Tells the page that its action has been sent to the servers. */
  readonly sent: () => void;
  /** The page repeats this read by itself, and still shows the last answer. */
  readonly isRepeat?: boolean;
}

export type OpHandler<Args, Value> = (
  args: Args,
  call: OpCall & { readonly page: QueryingPage },
) => Result<Value, OpError> | Promise<Result<Value, OpError>>;
export type OpHandlers = { readonly [Name in OpName]: OpHandler<Ops[Name]['args'], Ops[Name]['value']> };

/** Answers the requests of one page. */
export type Dispatch = (op: string, args: unknown, call: OpCall) => Promise<Result<unknown, OpError>>;

export const notAvailable = err({ code: 'notAvailable' } as const);

/** Runs one page's requests and sends the responses. */
export class OpServer {
  readonly #running = new Map<number, AbortController>();

  constructor(
    private readonly dispatch: Dispatch,
    private readonly post: (message: FromEngine) => void,
    private readonly holder: Pick<SessionHolder, 'fault' | 'polls'>,
  ) {}

  request({ id, op, args, every, isRepeat = every !== undefined }: RequestMessage): void {
    const { fault, polls } = this.holder;
    const controller = new AbortController();
    this.#running.set(id, controller);
    const run = (signal: AbortSignal) =>
      this.dispatch(op, args, { signal, isRepeat, sent: () => this.post({ type: 'sent', id }) });
    const response =
      polls === null || every === undefined
        ? run(controller.signal)
        : // Other pages may be waiting for it, so this one cannot abort it.
          polls.run(plainJson([op, args, every]), every, () => run(new AbortController().signal));
    response
      .then((result) => {
        if (result.ok) this.post({ type: 'res', id, ok: true, value: result.value });
        else this.#fail(id, controller.signal.aborted ? { code: 'aborted' } : result.error);
      })
      .catch((error: unknown) => {
        fault(error);
        this.#fail(id, controller.signal.aborted ? { code: 'aborted' } : { code: 'bug', detail: describe(error) });
      })
      .catch(fault)
      .finally(() => this.#running.delete(id));
  }

  abort(id: number): void {
    this.#running.get(id)?.abort();
  }

  stop(): void {
    for (const controller of this.#running.values()) controller.abort();
  }

  #fail(id: number, error: OpError): void {
    this.post({ type: 'res', id, ok: false, error });
  }
}
