import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { fc } from '../../testing/property';
import { natsRequest, shellArgument, shellCommand, withHereDocument } from './shell';

const sh = (script: string, shell = 'sh') => execFileSync(`/bin/${shell}`, ['-c', script], { encoding: 'utf8' });

it.each(['sh', 'bash'])('a shell hands every argument on as it is: %s', (shell) => {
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
  // Pasted, any other control character acts on the terminal before the shell reads it.
  expect(written).not.toMatch(/[^\P{Cc}\n]/u);
});

it('what zsh would take for the path of a command stands in quotation marks', () => {
  expect(['=ls', '=', 'a=b', '--a=b'].map(shellArgument)).toEqual(["'=ls'", "'='", 'a=b', '--a=b']);
});

it('the options of a command stand one below the other', () => {
  expect(shellCommand(['nats', 'stream', 'add'], ['--a=1', '--b=x y'])).toBe(
    "nats stream add \\\n  --a=1 \\\n  '--b=x y'",
  );
});

it('a request with what the tool would take for a template says that it is none', () => {
  expect(natsRequest(['$JS', 'API', 'INFO'], '{}')).toBe(`nats request '$JS.API.INFO' '{}'`);
  expect(natsRequest(['a', '{{ID}}'], '')).toBe(`nats request 'a.{{ID}}' '' --no-templates`);
});

it('what follows a command reaches it whole, whatever it holds', () => {
  const document = 'a $HOME `id`\nEND\nlast';
  expect(sh(withHereDocument(['cat'], document))).toBe(`${document}\n`);
});
