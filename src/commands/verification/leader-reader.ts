import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { err, ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import type { ReadContext } from '#commands/messages/consumer-reader.ts';
import { batchBytes, scanLeader } from '#commands/messages/scan-forward.ts';
import { digested } from './digest.ts';
import {
  askLeader,
  hindranceOf,
  maxFailures,
  mayPass,
  pauseAfterFailure,
  type ReplicaReader,
  type Tried,
} from './reader.ts';

/** Steps the leader `from` down, in favour of `to` where servers allow a choice. Resolves with why it may not. */
export type StepDown = (from: ServerName, to: ServerName) => Promise<RefusalReason | null>;

/** Before 2.11, the next leader is a matter of chance. */
const maxStepDowns = 30;
const batchMessages = 500;

/** Reads a replica while it leads, with requests that deliver nothing and so remove nothing. */
export function leaderReader(context: ReadContext, stepDown: StepDown): ReplicaReader {
  const { deps, place, signal } = context;
  return async (server, { from, to }, take) => {
    let next = from;
    for (let failures = 0; failures < maxFailures;) {
      const led = await makeLeader(context, stepDown, server);
      if (!led.ok) return led;
      const request = { from: next, upTo: to, filter: '', maxMessages: batchMessages, maxBytes: batchBytes };
      const scan = await scanLeader(deps, place, request, signal);
      if (!scan.ok && !mayPass(hindranceOf(scan.error))) return err(hindranceOf(scan.error));
      // A response does not name its server.
      const after = await askLeader(context);
      if (!after.ok) return after;
      if (scan.ok && after.value.group.leader === server) {
        const batch = scan.value.messages.map(digested);
        if (!(await take(batch)) || !scan.value.more) return ok(null);
        next = (batch.at(-1)?.seq ?? to) + 1;
        failures = 0;
      } else {
        failures += 1;
        await pauseAfterFailure(context);
      }
    }
    return err({ kind: 'unread', servers: [server] });
  };
}

export async function makeLeader(context: ReadContext, stepDown: StepDown, server: ServerName): Tried<null> {
  let refusal: RefusalReason | null = null;
  for (let tries = 0, refusals = 0; tries < maxStepDowns && refusals < maxFailures; tries += 1) {
    const info = await askLeader(context);
    if (!info.ok) return info;
    const { leader } = info.value.group;
    if (leader === server) return ok(null);
    if (leader !== null) refusal = await stepDown(leader, server);
    // Just after an election, the followers are not known to be in sync.
    if (refusal !== null) refusals += 1;
    await sleep(context.deps.clock, refusal === null ? 250 : 1000, context.signal);
  }
  return err({ kind: 'notLeader', servers: [server], refusal });
}
