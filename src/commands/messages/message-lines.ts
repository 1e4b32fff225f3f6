import { JsonWriter } from '#domain/messages/reading/json-writer.ts';
import { writeMessageLine } from '#domain/messages/reading/message-lines.ts';
import { maxStepBytes, type LinesStep, type LinesStepArgs } from '#domain/messages/reading/message-search.ts';
import { add, compare, type Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { ContentAsker } from '#commands/account/content-access.ts';
import { getMessage } from './message.ts';
import type { BatchReader } from './range-reader.ts';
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
  const only = args.only === null ? undefined : readerOf(args.only, deps, args);
  const step = await readRange(deps, args, { asker, signal, only, take });
  return step.ok ? ok({ ...step.value, lines: lines.pieces() }) : step;
}

/** Asks the leader for these sequences, one at a time. */
function readerOf(sequences: readonly Count[], deps: PipelineDeps, { stream, to }: LinesStepArgs): BatchReader {
  return {
    async read(from) {
      const seq = sequences.find((one) => compare(one, from) >= 0 && compare(one, to) <= 0);
      const found = seq === undefined ? ok(null) : await getMessage(deps, streamPlace(stream), { seq });
      return found.ok ? ok({ messages: found.value === null ? [] : [found.value], next: add(seq ?? to, 1) }) : found;
    },
    close: () => Promise.resolve(),
  };
}
