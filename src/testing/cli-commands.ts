import { execFileSync } from 'node:child_process';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { planCommand } from '#domain/actions/rules/actions.ts';
import { aCluster, at } from './builders.ts';
import { modelOf } from './replay.ts';

/** The `nats` CLI command that the console shows when a stream and a server have this name. */
export function natsCliCommand(name: string, command: Command): string {
  const cluster = aCluster().withServers('n1', 'n2', name).withStream(name, ['n1', 'n2', name], { config: true });
  const apiPrefix = (account: string) => [account, '$JS', 'API'];
  return planCommand(modelOf(cluster.poll(0), 200), command, {
    ...{ readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix },
  }).cli;
}

/**
 * The arguments that a shell passes to `nats` for each command that is pasted into it. No other program can run. They
 * share one shell, which is dear to start from a large process.
 */
export function shellArguments(commands: readonly string[], shell: 'sh' | 'bash'): readonly (readonly string[])[] {
  const end = crypto.randomUUID();
  const lines = commands.map((command) => `${command}\nprintf ${end}\n`);
  const script = `set -e\nnats() { printf '%s\\0' "$@"; }\n${lines.join('')}`;
  const printed = execFileSync(`/bin/${shell}`, ['-c', script], { encoding: 'utf8', env: { PATH: '' }, stdio: 'pipe' });
  return printed
    .split(end)
    .slice(0, -1)
    .map((words) => words.split('\0').slice(0, -1));
}

/**
 * Splits arguments into names and options as the `nats` CLI does
 * (https://github.com/choria-io/fisk/blob/v0.9.1/parser.go#L159).
 */
export function parseCliArguments(words: readonly string[]): {
  readonly names: readonly string[];
  readonly options: readonly string[];
} {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const before = words.slice(0, end);
  if (before.some((word) => word.startsWith('@'))) throw new Error('a file of arguments');
  return {
    names: [...before.filter((word) => !word.startsWith('-')), ...words.slice(end + 1)],
    options: before.filter((word) => word.startsWith('-')),
  };
}
