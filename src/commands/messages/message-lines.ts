import { JsonWriter } from '#domain/messages/reading/json-writer.ts';
import { writeMessageLine } from '#domain/messages/reading/message-lines.ts';
import { maxStepBytes, type LinesStep, type LinesStepArgs } from '#domain/messages/reading/message-search.ts';
import { compare, type Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { ContentAsker } from '#commands/account/content-access.ts';
import { getMessage } from './message.ts';
import { rangeScanner, type RangeScanner } from './range-scanner.ts';
import { readRange } from './read-range.ts';

/** One step of saving messages as JSON lines. */
export async function messageLines(
  deps: PipelineDeps,
  args: LinesStepArgs,
  signal: AbortSignal,
  asker: ContentAsker,
): Queried<LinesStep> {
  const lines = new JsonWriter();
  const take = (message: StoredMessage) => {
    writeMessageLine(lines, message);
    return lines.byteLength < maxStepBytes;
  };
  const scan = args.only === null ? rangeScanner(deps, args, signal) : scannerOf(args.only, deps, args, signal);
  const step = await readRange(deps, args, { asker, scan, take });
  return step.ok ? ok({ ...step.value, lines: lines.pieces() }) : step;
}

/** Asks the leader for these sequences, one at a time. */
function scannerOf(
  sequences: readonly Count[],
  deps: PipelineDeps,
  { stream, to }: LinesStepArgs,
  signal: AbortSignal,
): RangeScanner {
  return async (from) => {
    for (const seq of sequences.filter((one) => compare(one, from) >= 0 && compare(one, to) <= 0)) {
      if (signal.aborted) return err({ kind: 'aborted' });
      const found = await getMessage(deps, streamPlace(stream), { seq });
      if (!found.ok) return found;
      if (found.value !== null) return ok({ messages: [found.value], more: true });
    }
    return ok({ messages: [], more: false });
  };
}
