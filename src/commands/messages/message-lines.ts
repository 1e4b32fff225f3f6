import { messageLine } from '../../domain/messages/reading/message-lines';
import { maxStepBytes, type LinesStep, type LinesStepArgs } from '../../domain/messages/reading/message-search';
import { compare, type Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { err, ok } from '../../lib/result';
import type { StoredMessage } from '../../wire/ops/stored-message';
import type { PipelineDeps } from '../deps';
import type { Queried } from '../account/api-request';
import type { ContentAsker } from '../account/content-access';
import { getMessage } from './message';
import { rangeScanner, type RangeScanner } from './range-scanner';
import { readRange } from './read-range';

/** Lines are encoded once they have this many characters, so that their many small strings are not kept for long. */
const pieceLength = 32 * 1024;

/** One step of saving messages as JSON lines. */
export async function messageLines(
  deps: PipelineDeps,
  args: LinesStepArgs,
  signal: AbortSignal,
  asker: ContentAsker,
): Queried<LinesStep> {
  const encoder = new TextEncoder();
  const lines: Uint8Array[] = [];
  let text = '';
  let length = 0;
  const take = (message: StoredMessage) => {
    text += messageLine(message);
    if (text.length < pieceLength) return true;
    lines.push(encoder.encode(text));
    length += text.length;
    text = '';
    return length < maxStepBytes;
  };
  const scan = args.only === null ? rangeScanner(deps, args, signal) : scannerOf(args.only, deps, args, signal);
  const step = await readRange(deps, args, { asker, scan, take });
  return step.ok ? ok({ ...step.value, lines: [...lines, encoder.encode(text)] }) : step;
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
