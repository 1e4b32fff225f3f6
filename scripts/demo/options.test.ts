import { describe, expect, test } from 'vitest';
import { clusterCommand, clusterUsage, startOptions, startUsage } from './options.ts';

describe('npm start', () => {
  test('starts one cluster with traffic by default', () => {
    expect(startOptions([])).toEqual({
      port: 4173,
      topology: 'one',
      fresh: false,
      hasTraffic: true,
      hasStreaming: false,
      isDev: false,
    });
  });

  test('accepts every option, in any order and in both spellings', () => {
    const wanted = { port: 5000, topology: 'super', fresh: true, hasTraffic: false, hasStreaming: true, isDev: false };
    expect(startOptions(['--fresh', '--port', '5000', '--super', '--legacy', '--quiet-cluster'])).toEqual(wanted);
    expect(startOptions(['--port=5000', '--quiet-cluster', '--super', '--fresh', '--legacy'])).toEqual(wanted);
  });

  test('--realistic chooses that cluster', () => {
    expect(startOptions(['--realistic'])).toMatchObject({ topology: 'realistic' });
  });

  test.each([['--help'], ['-h'], ['--super', '--help']])('%s requests help', (...words) => {
    expect(startOptions(words)).toBe('help');
  });

  test.each([
    [['--sUper'], "Unknown option '--sUper'"],
    [['--super', '--realistic'], 'choose either --super or --realistic'],
    [['super'], "Unexpected argument 'super'"],
    [['--port'], "Option '--port <value>' argument missing"],
    [['--port', '--fresh'], "Option '--port' argument is ambiguous"],
    [['--port', 'x'], '--port needs a number from 0 to 65535, not x'],
    [['--port', '65536'], 'not 65536'],
    [['--port', '1e3'], 'not 1e3'],
    [['--port', ''], '--port needs a number'],
    [['--fresh=yes'], "Option '--fresh' does not take an argument"],
  ])('rejects %j and shows the usage', (words, reason) => {
    expect(() => startOptions(words)).toThrow(reason);
    expect(() => startOptions(words)).toThrow(startUsage);
  });
});

describe('npm run cluster', () => {
  test('acts on all servers, or on one', () => {
    expect(clusterCommand(['status'])).toEqual({ command: { action: 'status' }, demo: undefined });
    expect(clusterCommand(['kill', 'n3', '--demo', '2'])).toEqual({
      command: { action: 'kill', server: 'n3' },
      demo: 2,
    });
  });

  test('causes, mends and lists the faults of the shop', () => {
    expect(clusterCommand(['cause', 'slow-worker'])).toEqual({ command: { action: 'cause', fault: 'slow-worker' } });
    expect(clusterCommand(['mend', 'damaged-replica', '--demo', '2'])).toEqual({
      command: { action: 'mend', fault: 'damaged-replica' },
      demo: 2,
    });
    expect(clusterCommand(['faults'])).toEqual({ command: { action: 'faults' } });
  });

  test('shows help without arguments', () => {
    expect(clusterCommand([])).toBe('help');
  });

  test.each([
    [['smash', 'n3'], 'there is no action smash'],
    [['cause', 'n3'], 'cause needs one of: slow-worker, failing-message, damaged-replica'],
    [['mend'], 'mend needs one of'],
    [['kill'], 'kill needs a server, such as: npm run cluster -- kill n3'],
    [['reset', 'n3'], 'reset is for all servers, not for n3'],
    [['stop', 'n1', 'n2'], 'one server at a time, not n1 and n2'],
    [['status', '--demo', 'two'], '--demo needs a number, not two'],
    [['status', '--demo', '0'], '--demo needs a number'],
    [['status', '--all'], "Unknown option '--all'"],
  ])('rejects %j and shows the usage', (words, reason) => {
    expect(() => clusterCommand(words)).toThrow(reason);
    expect(() => clusterCommand(words)).toThrow(clusterUsage);
  });
});
