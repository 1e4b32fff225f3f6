import type { ListedCluster } from '#domain/session/installation/served-clusters.ts';
import { Siblings } from '#lib/names/siblings.ts';
import { withLabel } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import type { Tone } from '#ui/tone.ts';
import { nameInWidth } from '#widgets/text-width.ts';

/** A cluster's state in a word. */
export function stateWord(t: Translate, { isConnected, mark }: ListedCluster, isStale: boolean): string {
  return isConnected || isStale ? t(`clusters:state.${mark}`) : t('clusters:notConnected');
}

const worstFirst: readonly Tone[] = ['crit', 'warn', 'unknown', 'busy'];
/** Leaves room for the state in the sidebar. */
const maxLabel = 12;

/** The worst of these clusters, and how many more are not healthy. Without any, their state is unknown. */
export function othersSummary(t: Translate, others: readonly ListedCluster[]): { tone: Tone; text: string } {
  if (others.length === 0) return { tone: 'unknown', text: t('clusters:others.unknown') };
  const [worst, ...more] = worstFirst.flatMap((tone) => others.filter(({ mark }) => mark === tone));
  if (worst === undefined) return { tone: 'ok', text: t('clusters:others.healthy') };
  const siblings = new Siblings(others.map(({ label }) => label));
  const name = nameInWidth(worst.label, maxLabel, siblings);
  const text = withLabel(name, stateWord(t, worst, false));
  return { tone: worst.mark, text: more.length === 0 ? text : `${text} +${String(more.length)}` };
}
