import { serverPollPeriod, type PollFailure, type ServerPoll } from '#domain/cluster/model/server-poll.ts';
import { ok, type Result } from '#lib/result.ts';
import type { Reply, Transport } from '#transport/transport.ts';
import type { PollBudget, PollCost } from './budget.ts';

type Asker = Pick<Transport, 'request' | 'gather' | 'server'>;

/** Charges the replies of polls outside the schedule to the budget, so that the scheduled ones make room for them. */
export class PollMeter implements Asker {
  #spent: PollCost = 0;

  constructor(
    private readonly budget: PollBudget,
    private readonly transport: Asker,
  ) {}

  get server(): Asker['server'] {
    return this.transport.server;
  }

  readonly request: Asker['request'] = async (...request) => {
    const reply = await this.transport.request(...request);
    if (reply.ok) this.#charge(reply.value);
    return reply;
  };

  readonly gather: Asker['gather'] = async (...request) => {
    const gathered = await this.transport.gather(...request);
    if (gathered.ok) for (const reply of gathered.value.replies) this.#charge(reply);
    return gathered;
  };

  /** Runs a poll that asks through this meter, and adds how often the budget allows it. */
  async pace<Value extends ServerPoll>(
    poll: () => Promise<Result<Value, PollFailure>>,
  ): Promise<Result<Value, PollFailure>> {
    const before = this.#spent;
    const result = await poll();
    const periods = Math.ceil((this.#spent - before) / this.budget.share / serverPollPeriod);
    return result.ok && periods > 1 ? ok({ ...result.value, period: periods * serverPollPeriod }) : result;
  }

  #charge({ payload }: Reply): void {
    const cost = this.budget.costOf(payload.length, 0);
    this.#spent += cost;
    this.budget.charge(cost);
  }
}
