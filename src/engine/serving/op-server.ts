import type { OpError } from '../../domain/session/access/errors';
import { plainJson } from '../../lib/plain-json';
import { err, type Result } from '../../lib/result';
import type { FromEngine, OpName, Ops, RequestMessage } from '../protocol';
import { describe } from '../session/fault';
import type { SessionHolder } from '../session/session-holder';

export type OpHandler<Args, Value> = (
  args: Args,
  signal: AbortSignal,
  sent: () => void,
) => Promise<Result<Value, OpError>>;

export type OpHandlers = { readonly [Name in OpName]: OpHandler<Ops[Name]['args'], Ops[Name]['value']> };

/** Runs one page's requests and sends the responses. An operation without a handler is not available to that page. */
export class OpServer {
  readonly #running = new Map<number, AbortController>();

  constructor(
    private readonly handlers: Partial<OpHandlers>,
    private readonly post: (message: FromEngine) => void,
    private readonly holder: Pick<SessionHolder, 'fault' | 'polls'>,
  ) {}

  request({ id, op, args, every }: RequestMessage): void {
    const { fault, polls } = this.holder;
    const controller = new AbortController();
    this.#running.set(id, controller);
    const run = (signal: AbortSignal) => this.#handle(op, args, signal, () => this.post({ type: 'sent', id }));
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

  async #handle(op: OpName, args: unknown, signal: AbortSignal, sent: () => void): Promise<Result<unknown, OpError>> {
    if (!Object.hasOwn(this.handlers, op)) return err({ code: 'notAvailable' });
    // A worker's page is of the same build, as `hello` proves, and the service has read the arguments by their type.
    // oxlint-disable-next-line typescript/consistent-type-assertions
    const handler = this.handlers[op] as OpHandler<unknown, unknown>;
    return handler(args, signal, sent);
  }
}
