import type { DraftFault } from '#domain/config/form/draft.ts';
import { streamFields, type StreamConfig } from '#domain/config/stream/fields.ts';
import { validateStream } from '#domain/config/stream/validate.ts';
import type { Translate } from '#ui/translate.ts';
import type { FormTexts } from '#flows/wizard/form/form-texts.ts';
import { labelOfPath } from '#flows/wizard/form/path.ts';
import { shownProblems, type ShownProblem } from '#flows/wizard/form/problems.ts';
import { siteWarnings } from './site-warnings.ts';
import type { KnownContext } from './use-stream-context.ts';

/** Returns all known problems with the input. */
export function checkStream(
  t: Translate,
  texts: FormTexts,
  config: StreamConfig,
  faults: readonly DraftFault[],
  known: KnownContext,
): readonly ShownProblem[] {
  const { context, hasAllStreams } = known;
  const found = validateStream(config, context);
  const ofSites = (known.sites ? siteWarnings(t, config, known.sites) : []).map(({ path, text }): ShownProblem => ({
    id: `${path} site`,
    severity: 'warning',
    paths: [path],
    place: labelOfPath(t, streamFields, texts, path),
    text,
    code: null,
  }));
  // A missing upstream can be reported only if all streams are known, and need not be if it is in another domain.
  const isSure = ({ rule, fields }: (typeof found)[number]) =>
    rule !== 'originMissing' || (hasAllStreams && !ofSites.some((one) => one.paths[0] === fields[0]));
  const sure = shownProblems(t, streamFields, texts, faults, found.filter(isSure));
  return [...sure, ...ofSites, ...replicaWarnings(t, texts, config, faults, known)];
}

/** Warns of a new R1 stream or bucket where it could be replicated. Servers accept it, so it is not one of their rules. */
export function replicaWarnings(
  t: Translate,
  texts: FormTexts,
  config: StreamConfig,
  faults: readonly DraftFault[],
  { context, replicas }: KnownContext,
): readonly ShownProblem[] {
  const isRead = !faults.some(({ path }) => path === 'replicas');
  if (context.edited !== null || replicas !== 3 || config.replicas > 1 || !isRead) return [];
  const [place, text] = [texts.label('replicas'), t('wizard:unreplicated')];
  return [{ id: 'replicas single', severity: 'warning', paths: ['replicas'], place, text, code: null }];
}

/** Fields of the first page: enough for most streams, plus those that the chosen kind relies on. */
export function essentialsOf({ mirror, sources, discard, maxMsgsPerSubject }: StreamConfig): readonly string[] {
  return [
    'name',
    ...(mirror === null ? ['subjects'] : ['mirror']),
    ...(sources.length > 0 ? ['sources'] : []),
    'maxAge',
    'replicas',
    'maxBytes',
    'maxMsgs',
    'retention',
    'storage',
    ...(discard === 'old' ? [] : ['discard']),
    ...(maxMsgsPerSubject === 'unlimited' ? [] : ['maxMsgsPerSubject']),
    'description',
  ];
}
