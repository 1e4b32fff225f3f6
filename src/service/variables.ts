import { err, ok, type Result } from '../lib/result';
import type { StartFailure } from './failure';

type OptionKinds = Readonly<Record<string, { readonly type: 'string' | 'boolean'; readonly multiple?: boolean }>>;

export function variableOf(option: string): string {
  return `CONCLAVE_${option.toUpperCase().replaceAll('-', '_')}`;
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
    // Kubernetes sets this in every pod beside a Service that is called "conclave".
    const isServiceLink = name === 'port' && value.startsWith('tcp://');
    if (value === '' || isServiceLink || ignored.includes(name)) continue;
    if (type === 'string') args.push(...(multiple ? valuesIn(value) : [value]).map((one) => `--${name}=${one}`));
    else if (/^(true|1)$/i.test(value)) args.push(`--${name}`);
    else if (!/^(false|0)$/i.test(value))
      return err({ problem: `${variableOf(name)} must be true or false.`, next: 'Correct or remove it.' });
  }
  return ok(args);
}

function valuesIn(list: string): readonly string[] {
  return list.split(/\s*[;\n]\s*/).filter((value) => value !== '');
}
