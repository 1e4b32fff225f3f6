import { isSubject } from '#domain/base/subjects.ts';
import { looksLikeSubject } from '#domain/config/stream/subject-route.ts';
import { toolsFor, type SubjectTool } from '#state/live-subjects/use-tools.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import type { Translate } from '#text/translator.ts';
import { searchWords, type PaletteEntry } from './palette-entries.ts';
import { wordsOf } from './palette-search.ts';

/** Watching, requesting and tracing, without a subject yet. */
export function toolEntries(t: Translate, cluster: string, tools: readonly SubjectTool[]): readonly PaletteEntry[] {
  return tools.map((tool) => ({
    id: `tool ${tool}`,
    text: t(`live-subjects:${tool}.entry`),
    detail: t('palette:kind.action'),
    within: searchWords(t, `live-subjects:${tool}.entry`, `live-subjects:${tool}.words`),
    href: paths.liveSubject(cluster, { tool }),
  }));
}

/** The same for a query that is a subject, or one of a tool's words and then a subject: `sub orders.>`. */
export function subjectToolEntries(
  t: Translate,
  cluster: string,
  tools: readonly SubjectTool[],
  query: string,
): readonly PaletteEntry[] {
  const [subject = '', verb, ...others] = query.trim().split(/\s+/u).toReversed();
  if (others.length > 0 || !(verb === undefined ? looksLikeSubject(subject) : isSubject(subject))) return [];
  return toolsFor(tools, subject)
    .filter(
      (tool) =>
        verb === undefined || wordsOf(searchWords(t, `live-subjects:${tool}.words`)).includes(verb.toLowerCase()),
    )
    .map((tool) => ({
      id: `subject ${tool}`,
      text: t(`live-subjects:${tool}.entryFor`, { subject: fullName(subject) }),
      detail: t('palette:kind.action'),
      href: paths.liveSubject(cluster, { tool, subject }),
    }));
}
