import type { DraftFault } from '../../../domain/config/form/draft';
import type { Shapes } from '../../../domain/config/schema/field';
import type { ProblemParameter } from '../../../domain/config/schema/problem';
import { joinSentences } from '../../../ui/locale';
import type { Translate } from '../../../ui/translate';
import type { FormTexts } from './form-texts';
import { labelOfPath } from './path';

/** Something that is wrong, or worth a thought, as it is shown. */
export interface ShownProblem {
  readonly id: string;
  readonly severity: 'error' | 'warning';
  /** The places to blame, the first one before the others. */
  readonly paths: readonly string[];
  /** What the first place is called. */
  readonly place: string;
  readonly text: string;
  /** `err_code` of the server's refusal. */
  readonly code: number | null;
}

/** A problem of either catalogue: their rules and paths are texts here. */
interface AnyProblem {
  readonly rule: string;
  readonly severity: 'error' | 'warning';
  readonly fields: readonly string[];
  readonly code: number | null;
  readonly parameters: Readonly<Record<string, ProblemParameter>>;
}

/**
 * What cannot be read stands before what a server would refuse; errors stand before warnings. What a rule finds several times
 * at one place, as a subject that many streams take, is one line.
 */
export function shownProblems(
  t: Translate,
  fields: Shapes,
  words: FormTexts,
  faults: readonly DraftFault[],
  problems: readonly AnyProblem[],
): readonly ShownProblem[] {
  const unread = new Set(faults.map(({ path }) => path));
  const shown: ShownProblem[] = faults.map(({ path, fault }) => ({
    id: `${path} ${fault}`,
    severity: 'error',
    paths: [path],
    place: labelOfPath(t, fields, words, path),
    text: t(`wizard:fault.${fault}`),
    code: null,
  }));
  const found = new Map<string, AnyProblem[]>();
  for (const problem of problems) {
    const [first = ''] = problem.fields;
    // What is said of the default says nothing of what was typed.
    if (unread.has(first)) continue;
    const id = `${first} ${problem.rule}`;
    const alike = found.get(id);
    if (alike === undefined) found.set(id, [problem]);
    else alike.push(problem);
  }
  for (const [id, [problem, ...others]] of found) {
    if (problem === undefined) continue;
    const { rule, severity, code, parameters } = problem;
    const paths = [...new Set([problem, ...others].flatMap(({ fields: blamed }) => blamed))];
    const text = words.rule(rule, parameters);
    shown.push({
      id,
      severity,
      paths,
      place: labelOfPath(t, fields, words, paths[0] ?? ''),
      text: others.length === 0 ? text : joinSentences([text, t('wizard:problems.more', { count: others.length })]),
      code,
    });
  }
  return shown.sort((a, b) => Number(a.severity === 'warning') - Number(b.severity === 'warning'));
}

/** Those that are drawn beside a field, or beside a part or line of it where that has no control of its own. */
export function problemsAt(problems: readonly ShownProblem[], path: string, whole: boolean): readonly ShownProblem[] {
  return problems.filter(({ paths }) => paths.some((one) => one === path || (whole && one.startsWith(`${path}.`))));
}
