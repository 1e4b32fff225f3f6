import type { Count } from '#domain/base/count.ts';

/** A value for a placeholder in a problem's message. */
export type ProblemParameter = string | Count | readonly string[];

/**
 * A problem found before a configuration is sent. `error`: the server would reject it, or do something other than
 * requested. `warning`: accepted, but possibly unintended.
 */
export interface ValidationProblem<Rule extends string, Path extends string> {
  readonly rule: Rule;
  readonly severity: 'error' | 'warning';
  /** The offending fields, the main one first. */
  readonly fields: readonly [Path, ...Path[]];
  /** The server's `err_code`; `null` if it accepts the configuration or has no specific code. */
  readonly code: number | null;
  readonly parameters: Readonly<Record<string, ProblemParameter>>;
}

/** The severity and error code of each rule in a rule set. */
export type RuleTable = Readonly<
  Record<string, { readonly severity: 'error' | 'warning'; readonly code: number | null }>
>;

export const serverError = (code: number) => ({ severity: 'error', code }) as const;
export const clientError = { severity: 'error', code: null } as const;
export const warningOnly = { severity: 'warning', code: null } as const;

/** Collects the problems found by one table's rules. */
export class ProblemCollector<Rule extends string, Path extends string> {
  readonly found: ValidationProblem<Rule, Path>[] = [];
  readonly #table: Readonly<Record<Rule, { severity: 'error' | 'warning'; code: number | null }>>;

  constructor(table: Readonly<Record<Rule, { severity: 'error' | 'warning'; code: number | null }>>) {
    this.#table = table;
  }

  /** Pass `code` only to override the table's, when it depends on the version or on what is limited. */
  add(
    rule: Rule,
    fields: Path | readonly [Path, ...Path[]],
    parameters: Readonly<Record<string, ProblemParameter>> = {},
    code: number | null = this.#table[rule].code,
  ): void {
    const { severity } = this.#table[rule];
    this.found.push({ rule, severity, fields: typeof fields === 'string' ? [fields] : fields, code, parameters });
  }

  /** Calls {@link add} if the condition is true. */
  when(
    condition: boolean,
    rule: Rule,
    fields: Path | readonly [Path, ...Path[]],
    parameters: Readonly<Record<string, ProblemParameter>> = {},
    code?: number | null,
  ): void {
    if (condition) this.add(rule, fields, parameters, code);
  }
}
