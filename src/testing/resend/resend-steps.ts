import { waitFor } from '#scripts/cluster/wait.ts';
import type { OpName, Ops } from '#contract/contract.ts';
import { allFailures, type FailureFilter, type FailureListing } from '#domain/failures/listing.ts';
import type { ResendChoices, ResendPlan, ResendRequest, ResendSource } from '#domain/failures/resend.ts';
import { randomId } from '#lib/random-id.ts';

/** Calls an operation of an engine, in a page or in the service. Rejects if it is refused. */
export type CallOperation = <Name extends OpName>(op: Name, args: Ops[Name]['args']) => Promise<Ops[Name]['value']>;

export const failuresOf = (filter: Partial<FailureFilter>): ResendSource => ({
  kind: 'failures',
  filter: { ...allFailures, ...filter },
  only: null,
});

/** What a person does to send messages again. Each step waits until it can be taken. */
export function resendSteps(call: CallOperation, timeoutMs = 30_000) {
  const list = (filter: Partial<FailureFilter>) =>
    call('listFailures', { filter: { ...allFailures, ...filter }, groupBy: null, offset: 0 });

  /** Waits until the list has these numbers of messages in these states. */
  const listed = (filter: Partial<FailureFilter>, states: Partial<FailureListing['states']>) =>
    waitFor(
      async () => {
        const listing = await list(filter);
        const found: Readonly<Record<string, number>> = listing.states;
        if (Object.entries(states).every(([state, count]) => found[state] === count)) return listing;
        throw new Error(JSON.stringify([listing.states, listing.trouble]));
      },
      { what: `failed messages: ${JSON.stringify(states)}`, timeoutMs },
    );

  async function plan(
    source: ResendSource,
    choices: Partial<ResendChoices> = {},
    isWanted: (plan: ResendPlan) => boolean = () => true,
  ) {
    const request: ResendRequest = {
      draft: randomId(),
      source,
      choices: { isDirect: false, removesOriginals: false, rate: null, ...choices },
    };
    const planned = await waitFor(
      async () => {
        const planning = await call('planResend', request);
        if (planning.kind === 'ready' && isWanted(planning.plan)) return planning.plan;
        throw new Error(JSON.stringify(planning));
      },
      { what: 'a plan', timeoutMs },
    );
    const tryStart = () => call('startResend', { ...request, basis: planned.basis });
    /** Resolves with the run's id. A start plans once more, which a busy machine may be too slow for. */
    const start = () =>
      waitFor(
        async () => {
          const started = await tryStart();
          if (started.ok) return started.value;
          throw new Error(JSON.stringify(started.error));
        },
        { what: 'the start of a run', timeoutMs },
      );
    return { ...planned, tryStart, start };
  }

  return { list, listed, plan };
}

/** Whether the workers of each consumer have been watched for long enough to tell. */
export const isOfferKnown = ({ direct }: ResendPlan) => direct.every(({ offer }) => offer.kind !== 'watching');
