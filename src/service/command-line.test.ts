import { describe, expect, it } from 'vitest';
import { readCommandLine } from './command-line.ts';
import { usage } from './usage.ts';

describe('the command line', () => {
  it('serves on the default port without arguments', () => {
    expect(readCommandLine([])).toEqual({
      ok: true,
      value: { command: 'serve', flags: {}, port: 4280, logFormat: 'text' },
    });
  });

  it('reads short, repeated and boolean options, and "open" in any position', () => {
    const words = '-s nats://n1 --account-context a open --account-context=b --tlsfirst --port 0';
    const flags = { server: 'nats://n1', 'account-context': ['a', 'b'], tlsfirst: true, port: '0' };
    expect(readCommandLine(words.split(' '))).toEqual({
      ok: true,
      value: { command: 'open', flags, port: 0, logFormat: 'text' },
    });
  });

  it('knows every option that the help lists', () => {
    const listed = [...usage.matchAll(/(--[a-z-]+)( [A-Z]+)?/g)];
    expect(listed.length).toBeGreaterThan(15);
    for (const [, option = ''] of listed) {
      const commands = [
        [],
        ['open'],
        ['user', 'add', 'a'],
        ['verify', 'S'],
        ['check'],
        ['report'],
        ['maintenance', 'begin', 'n1'],
      ];
      const isKnown = commands.some((words) =>
        [[option], [option, '1'], [option, 'json']].some((args) => readCommandLine([...words, ...args]).ok),
      );
      expect(isKnown, option).toBe(true);
    }
  });

  it.each([
    [['--password', 's3cret'], 'There is no --password'],
    [['--token=s3cret'], 'There is no --token'],
    [['--pasword=s3cret'], 'There is no option --pasword.'],
    [['--constructor'], 'There is no option --constructor.'],
    [['s3cret'], 'The commands are'],
    [['verify'], 'takes the names of streams'],
    [['verify', 's3cret.>'], 'takes the names of streams'],
    [['--move-leaders'], 'belong to "conclave verify"'],
    [['open', 's3cret'], 'The commands are'],
    [['user', 'add', 'alice', 's3cret'], 'never an argument'],
    [['token', 's3cret'], 'takes add, change or remove'],
    [['--role', 'viewer'], 'belong to a command'],
    [['--account', 's3cret'], 'belong to a command'],
    [['headers', 's3cret'], 'takes nginx or caddy'],
    [['--context'], '--context'],
    [['--user', '--tlsfirst'], '--user'],
    [['--tlsfirst=s3cret'], '--tlsfirst'],
    [['--state', ''], '--state is empty.'],
    [['--account-context', 'a', '--account-context', ''], '--account-context is empty.'],
    [['--port', 's3cret'], '--port must be a number'],
    [['--port', '65536'], '--port must be a number'],
    [['--port=-1'], '--port must be a number'],
  ])('refuses %j without quoting a value', (args, problem) => {
    const result = readCommandLine(args);
    expect(result).toHaveProperty('error.problem', expect.stringContaining(problem));
    expect(JSON.stringify(result)).not.toContain('s3cret');
  });
});
