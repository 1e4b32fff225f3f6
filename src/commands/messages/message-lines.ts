import { messageLine } from '../../domain/messages/reading/message-lines';
import { maxStepBytes, type LinesStep, type LinesStepArgs } from '../../domain/messages/reading/message-search';
import { compare, type Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { err, ok } from '../../lib/result';
import type { StoredMessage } from '../../wire/ops/stored-message';
import type { PipelineDeps } from '../deps';
import type { Queried } from '../account/api-request';
import { getMessage } from './message';
import { readRange } from './read-range';
import { batchBytes, leaderReadMessages, scanLeader } from './scan-forward';

/** One step of saving messages as JSON lines. Asks the leader, which alone returns headers byte for byte. */
export async function messageLines(deps: PipelineDeps, args: LinesStepArgs, signal: AbortSignal): Queried<LinesStep> {
  const { to, filter, only } = args;
  const place = streamPlace(args.stream);
  let text = '';

  const readNextOf = async (sequences: readonly Count[], from: Count) => {
    for (const seq of sequences.filter((one) => compare(one, from) >= 0 && compare(one, to) <= 0)) {
      if (signal.aborted) return err({ kind: 'aborted' } as const);
      const found = await getMessage(deps, place, { seq });
      if (!found.ok) return found;
      if (found.value !== null) return ok({ messages: [found.value], more: true });
    }
    return ok({ messages: [], more: false });
  };

  const step = await readRange<StoredMessage>(deps, args, {
    read: (from) =>
      only === null
        ? scanLeader(
            deps,
            place,
            { from, upTo: to, filter, maxMessages: leaderReadMessages, maxBytes: batchBytes },
            signal,
          )
        : readNextOf(only, from),
    take: (message) => {
      text += messageLine(message);
      return text.length < maxStepBytes;
    },
  });
  return step.ok ? ok({ ...step.value, lines: new TextEncoder().encode(text) }) : step;
}
