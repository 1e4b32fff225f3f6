import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { fc } from '../../testing/property';
import { natsRequest, shellArgument, shellCommand, withHereDocument } from './shell';

const sh = (script: string, shell = 'sh') => execFileSync(`/bin/${shell}`, ['-c', script], { encoding: 'utf8' });

it.each(['sh', 'bash'])('every quoted argument passes through the shell unchanged: %s', (shell) => {
  const texts = fc.sample(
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
