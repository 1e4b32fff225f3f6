import type { DraftFault } from '../../../domain/config/form/draft';
import { streamFields, type StreamConfig } from '../../../domain/config/stream/fields';
import { validateStream } from '../../../domain/config/stream/validate';
import type { Translate } from '../../../ui/translate';
import type { FormTexts } from '../form/form-texts';
import { shownProblems, type ShownProblem } from '../form/problems';
import type { KnownContext } from './use-stream-context';

/** Returns all known problems with the input. */
export function checkStream(
  t: Translate,
  texts: FormTexts,
  config: StreamConfig,
  faults: readonly DraftFault[],
  { context, hasAllStreams }: KnownContext,
): readonly ShownProblem[] {
  const found = validateStream(config, context);
  // A missing upstream can be reported only if all streams are known.
  const known = hasAllStreams ? found : found.filter(({ rule }) => rule !== 'originMissing');
  return shownProblems(t, streamFields, texts, faults, known);
}

/** Fields of the first page: enough for most streams, plus those that the chosen kind requires. */
export function essentialsOf({ mirror, sources }: StreamConfig): readonly string[] {
  return [
    'name',
    'description',
    ...(mirror === null ? ['subjects'] : ['mirror']),
    ...(sources.length > 0 ? ['sources'] : []),
    'retention',
    'discard',
    'storage',
    'replicas',
    'maxAge',
    'maxBytes',
    'maxMsgs',
    'maxMsgsPerSubject',
  ];
}
