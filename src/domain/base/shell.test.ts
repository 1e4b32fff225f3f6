import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { fc } from '#testing/property.ts';
import { accountId } from './ids.ts';
import { inContext, natsRequest, shellArgument, shellCommand, withHereDocument, type CommandTarget } from './shell.ts';

const sh = (script: string, shell = 'sh') => execFileSync(`/bin/${shell}`, ['-c', script], { encoding: 'utf8' });

it.each(['sh', 'bash'])('every quoted argument passes through the shell unchanged: %s', async (shell) => {
  const texts = await fc.sample(
    fc.string({ unit: 'grapheme' }).filter((text) => !text.includes('\0')),
    { numRuns: 300, seed: 7 },
  );
  const hard = [
    "it's",
    '$(id)',
    '`id`',
    '\\',
    '"',
    '* > &',
    '-n',
    '',
    'a\nb',
    '\n',
    '!x',
    '~',
    '\u0003\n\u009b',
    '%s\r',
    '\t',
  ];
  const all = [...texts, ...hard];
  const written = all.map(shellArgument).join(' ');
  expect(sh(`printf '%s\\0' ${written}`, shell)).toBe(all.map((text) => `${text}\0`).join(''));
  // When pasted, any other control character acts on the terminal before the shell reads it.
  expect(written).not.toMatch(/[^\P{Cc}\n]/u);
});

it('quotes arguments that zsh would expand to a command path', () => {
  expect(['=ls', '=', 'a=b', '--a=b'].map(shellArgument)).toEqual(["'=ls'", "'='", 'a=b', '--a=b']);
});

it('puts each option of a command on its own line', () => {
  expect(shellCommand(['nats', 'stream', 'add'], ['--a=1', '--b=x y'])).toBe(
    "nats stream add \\\n  --a=1 \\\n  '--b=x y'",
  );
});

it('disables templates for a request that the nats CLI would treat as one', () => {
  expect(natsRequest(['$JS', 'API', 'INFO'], '{}')).toBe(`nats request '$JS.API.INFO' '{}'`);
  expect(natsRequest(['a', '{{ID}}'], '')).toBe(`nats request 'a.{{ID}}' '' --no-templates`);
});

it('passes a here-document to the command intact, whatever it contains', () => {
  const document = 'a $HOME `id`\nEND\nlast';
  expect(sh(withHereDocument(['cat'], document))).toBe(`${document}\n`);
});

describe('a command in its context', () => {
  const app = { id: accountId('APP'), name: 'APP' };
  const target = { cluster: 'prod (C1)', identity: 'one', account: app };
  const variableOf = (command: string, change: Partial<CommandTarget> = {}) =>
    /CTX_\w+/.exec(inContext(command, { ...target, ...change }))?.[0];

  it.each(['sh', 'bash'])('is run by %s only once its variable is set, whatever is selected', (shell) => {
    const command = withHereDocument(['nats', 'stream', 'add'], '{}');
    const selected = 'export NATS_CONTEXT=other NATS_URL=other; nats() { echo "[$NATS_URL] [$NATS_CONTEXT] $*"; }';
    const run = (setting: string) => sh(`${selected}\n${setting}\n(${inContext(command, target)}\n) 2>&1 || :`, shell);
    expect(run('')).toMatch(/^.*CTX_prodC1_APP_\w+: set your context\n$/);
    expect(run(`${String(variableOf(command))}='my prod'`)).toBe('[] [my prod] stream add\n');
  });

  it('has a variable for each cluster and account, also if their names look alike', () => {
    const variables = [
      {},
      { identity: 'two' },
      { cluster: 'prod (C-1)' },
      { account: { ...app, id: accountId('OTHER') } },
      { account: null },
    ].map((change) => variableOf('nats stream rm S', change));
    expect(new Set(variables).size).toBe(variables.length);
  });

  it('takes the system account’s where only that may send it', () => {
    const move = natsRequest(['$JS', 'API', 'ACCOUNT', 'STREAM', 'MOVE', 'APP', 'S'], '{}');
    expect(variableOf(move)).toBe(variableOf('nats server cluster step-down', { account: null }));
  });

  it('leaves the commands of other programs alone', () => {
    expect(inContext('timedatectl status', target)).toBe('timedatectl status');
  });
});
