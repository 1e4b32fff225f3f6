import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from './failure.ts';
import { nearest } from './nearest.ts';

type OptionKinds = Readonly<Record<string, { readonly type: 'string' | 'boolean'; readonly multiple?: boolean }>>;

const prefix = 'CONCLAVE_';
/** These stand for no option, because they hold secrets. */
const secretVariables = ['CONCLAVE_TOKEN', 'CONCLAVE_WEBHOOK_URL', 'CONCLAVE_WEBHOOK_AUTH'];

export function variableOf(option: string): string {
  return `${prefix}${option.toUpperCase().replaceAll('-', '_')}`;
}

/** The `CONCLAVE_*` variables as the arguments that they stand for. An empty one is not set. */
export function variableArguments(
  options: OptionKinds,
  env: NodeJS.ProcessEnv,
  ignored: readonly string[],
): Result<readonly string[], StartFailure> {
  const args: string[] = [];
  for (const [name, { type, multiple }] of Object.entries(options)) {
    const value = env[variableOf(name)]?.trim() ?? '';
    if (value === '' || isServiceLink(variableOf(name), value) || ignored.includes(name)) continue;
    if (type === 'string') args.push(...(multiple ? valuesIn(value) : [value]).map((one) => `--${name}=${one}`));
    else if (/^(true|1)$/i.test(value)) args.push(`--${name}`);
    else if (!/^(false|0)$/i.test(value))
      return err({ problem: `${variableOf(name)} must be true or false.`, next: 'Correct or remove it.' });
  }
  return ok(args);
}

/** Warnings about variables that will not do what they were set for. They never quote a value, which may be a secret. */
export function variableDoubts(options: OptionKinds, env: NodeJS.ProcessEnv): readonly string[] {
  const known = [...Object.keys(options).map(variableOf), ...secretVariables];
  return Object.entries(env).flatMap(([name, untrimmed = '']) => {
    const value = untrimmed.trim();
    if (!name.toUpperCase().startsWith(prefix) || value === '' || isServiceLink(name, value)) return [];
    if (!known.includes(name)) return `The variable ${name} is unknown, and is ignored. ${insteadOf(name, known)}`;
    return /^(["'“‘]).*["'”’]$/s.test(value)
      ? `The value of ${name} is in quotes, which count as a part of it. Docker's env files do not remove them, so leave them out.`
      : [];
  });
}

function insteadOf(unknown: string, known: readonly string[]): string {
  const meant = nearest(
    unknown.slice(prefix.length),
    known.map((name) => name.slice(prefix.length)),
  );
  if (meant === undefined) return 'Each variable is named after an option of "conclave --help".';
  return `Did you mean ${prefix}${meant}${meant.endsWith('_FILE') ? ', which names a file' : ''}?`;
}

/** Kubernetes sets such variables in every pod, for each Service whose name begins with "conclave". */
function isServiceLink(name: string, value: string): boolean {
  return (
    /_SERVICE_(HOST|PORT)|_PORT_\d+_(TCP|UDP)/.test(name) || (name.endsWith('_PORT') && value.startsWith('tcp://'))
  );
}

/**
 * Messages name options. Someone who has set a variable, or has inherited one, must also learn of that.
 * @param given the result of {@link variableArguments}
 */
export function namingVariables(failure: StartFailure, given: readonly string[]): StartFailure {
  const words = failure.problem.split(/[\s,"]+/).map((word) => word.replace(/[.:]$/, ''));
  const named = given
    .map((argument) => /^--([^=]+)=?(.*)$/s.exec(argument) ?? [])
    .filter(
      ([, option, value = '']) =>
        words.includes(`--${String(option)}`) || (value.includes('/') && failure.problem.includes(value)),
    )
    .map(([, option = '']) => `Here --${option} comes from the variable ${variableOf(option)}.`);
  return { ...failure, next: [failure.next, ...new Set(named)].join(' ') };
}

function valuesIn(list: string): readonly string[] {
  return list.split(/\s*[;\n]\s*/).filter((value) => value !== '');
}
