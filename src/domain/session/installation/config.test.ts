import { describe, expect, it } from 'vitest';
import { parseConfig } from './config-text.ts';
import { defaults, mayHideAudit, readConfig, type InstallationConfig } from './config.ts';

const whole: InstallationConfig = {
  servers: [{ name: 'Production', urls: ['wss://nats.example.com'] }],
  labels: [{ cluster: 'Production', text: 'Live', colour: 'pink' }],
  accountPrefix: 'js.{account}',
  audit: { subject: 'audit.{user}', policy: 'required' },
  allowWriting: true,
  thresholds: {},
  pollBudget: { kibPerSecond: 256, timePercent: 5, storedKibPerMinute: 512 },
  embed: { origins: ['https://cloud.example.com'] },
  streaming: [{ name: 'Old', clusterId: 'stan', urls: ['wss://stan.example.com'], monitors: ['https://stan-0:8222'] }],
};
const json = JSON.stringify(whole, null, 2);
const utf8 = (text: string) => new TextEncoder().encode(text);
const read = (file: unknown) => readConfig(utf8(typeof file === 'string' ? file : JSON.stringify(file)));

/** UTF-16 as PowerShell writes it, with or without a byte order mark. `swapped` reverses the byte order. */
function utf16(text: string, swapped = false): Uint8Array {
  const bytes = new Uint8Array(Uint16Array.from(text, (letter) => letter.charCodeAt(0)).buffer);
  return swapped ? bytes.map((_, at) => bytes[at ^ 1] ?? 0) : bytes;
}

describe('config.json', () => {
  it.each([
    ['UTF-8', utf8(json)],
    ['UTF-8 with a byte order mark', utf8(`\uFEFF${json}`)],
    ['UTF-16 with a byte order mark', utf16(`\uFEFF${json}`)],
    ['UTF-16 big-endian with a byte order mark', utf16(`\uFEFF${json}`, true)],
  ])('is read in %s', (_what, bytes) => {
    expect(readConfig(bytes)).toEqual({ config: whole, faults: [] });
  });

  it('is refused in Latin-1, which would garble its names', () => {
    expect(parseConfig(Buffer.from('{"audit":{"subject":"prüfung"}}', 'latin1'))).toEqual({
      ok: false,
      error: { kind: 'notUnicode' },
    });
  });

  it.each([false, true])('is refused in UTF-16 without a byte order mark (swapped: %s)', (swapped) => {
    const reading = readConfig(utf16(json, swapped));
    expect(reading).toEqual({ config: defaults, faults: [{ kind: 'notUnicode' }] });
    expect(mayHideAudit(reading)).toBe(true);
  });

  it('reads thresholds in their units, and names each that is wrong or unknown', () => {
    expect(read({ thresholds: { 'storage-critical': '97.5%' } }).config.thresholds).toEqual({
      'storage-critical': 0.975,
    });
    expect(read({ thresholds: { 'storage-critical': 97, storage: '1%' } }).faults).toEqual([
      { kind: 'wrong', field: 'thresholds.storage-critical', part: 'thresholds' },
      { kind: 'unknown', field: 'thresholds.storage' },
    ]);
    expect(read({ thresholds: [] }).faults).toMatchObject([{ kind: 'wrong', field: 'thresholds' }]);
  });

  it.each([
    [{}, defaults],
    [{ audit: { policy: 'off' } }, { ...defaults, audit: { subject: 'audit.console.{user}', policy: 'off' } }],
    [{ servers: [] }, defaults],
    [
      { streaming: [{ name: 'a', urls: ['ws://a'] }] },
      { ...defaults, streaming: [{ name: 'a', clusterId: null, urls: ['ws://a'], monitors: [] }] },
    ],
  ])('uses defaults for everything that %j omits', (file, config) => {
    expect(read(file)).toEqual({ config, faults: [] });
  });

  it.each([
    ['nothing', ' \n', { kind: 'empty' }],
    ['a page', '<!doctype html><title>Log in</title>', { kind: 'page' }],
    ['a comment', '{\n  // "audit" follows\n  "audit": {}\n}', { kind: 'comment', line: 2 }],
    ['a YAML comment', '# settings\n{}', { kind: 'comment', line: 1 }],
    ['a trailing comma', '{\n  "servers": [],\n}', { kind: 'trailingComma', line: 2 }],
    ['a URL, which is not a comment', '{ "a": "ws://b" "c" }', { kind: 'noJson' }],
    ['an unterminated string', '{ "a": "ws://b }', { kind: 'noJson' }],
    ['a list', [whole], { kind: 'noObject' }],
    ['null', null, { kind: 'noObject' }],
  ])('containing %s is ignored and may hide an audit setting', (_what, file, fault) => {
    const reading = read(file);
    expect(reading).toMatchObject({ config: defaults, faults: [fault] });
    expect(mayHideAudit(reading)).toBe(true);
  });

  it.each([
    ['servers', [{ name: 'a', urls: [] }], 'wrong', 'servers.0.urls'],
    ['servers', [{ urls: ['ws://a'] }], 'missing', 'servers.0.name'],
    ['servers', 'ws://a', 'wrong', 'servers'],
    ['labels', [{ cluster: 'a', text: 'Live', colour: 'red' }], 'wrong', 'labels.0.colour'],
    ['labels', [{ cluster: 'a', text: ' ' }], 'wrong', 'labels.0.text'],
    ['accountPrefix', 3, 'wrong', 'accountPrefix'],
    ['audit', 'required', 'wrong', 'audit'],
    ['audit', null, 'wrong', 'audit'],
    ['audit', {}, 'missing', 'audit.policy'],
    ['audit', { policy: 'Required' }, 'wrong', 'audit.policy'],
    ['allowWriting', 'true', 'wrong', 'allowWriting'],
    ['streaming', [{ name: 'a' }], 'missing', 'streaming.0.urls'],
    ['streaming', [{ name: 'a', urls: ['nats://a:4222'] }], 'wrong', 'streaming.0.urls.0'],
    ['streaming', [{ name: 'a', urls: ['wss://me:secret@a'] }], 'wrong', 'streaming.0.urls.0'],
    ['streaming', [{ name: 'a', urls: ['wss://a'], clusterId: '>' }], 'wrong', 'streaming.0.clusterId'],
    ['streaming', [{ name: 'a', urls: ['wss://a'], monitors: ['http://a/varz'] }], 'wrong', 'streaming.0.monitors.0'],
    ['streaming', [{ name: 'a', urls: ['wss://a'], monitors: ['http://me:x@a'] }], 'wrong', 'streaming.0.monitors.0'],
    ['streaming', [{ name: 'a', urls: ['wss://a'], monitors: ['http://a:port'] }], 'wrong', 'streaming.0.monitors.0'],
    ['streaming', [...whole.streaming, ...whole.streaming], 'wrong', 'streaming'],
  ] as const)('with %s: %j keeps the other settings and blocks all changes', (part, value, kind, field) => {
    const reading = read({ ...whole, [part]: value });
    expect(reading).toEqual({ config: { ...whole, [part]: defaults[part] }, faults: [{ kind, field, part }] });
    expect(mayHideAudit(reading)).toBe(true);
  });

  it('keeps valid servers alongside an invalid one', () => {
    expect(read({ servers: [{ name: 'a' }, ...whole.servers] }).config.servers).toEqual(whole.servers);
  });

  it.each([
    { Audit: { policy: 'required' } },
    { audits: { policy: 'required' } },
    { aduit: {} },
    { auditPolicy: 'best-effort' },
    { policy: 'required' },
    { log: { mode: 'Required' } },
    { settings: { audit: { policy: 'required' } } },
    { servers: [{ ...whole.servers[0], audit: { policy: 'required' } }] },
  ])('blocks all changes if it may contain a misspelled or misplaced audit setting: %j', (file) => {
    const reading = read(file);
    expect(reading.faults).toMatchObject([{ kind: 'maybeAudit' }]);
    expect(mayHideAudit(reading)).toBe(true);
  });

  it.each([
    [{ $schema: 'x', comment: 'a login is required', editor: { theme: 'dark', size: 3 }, off: null }, 4],
    [{ ...whole, Audit: {} }, 1],
    [{ audit: { policy: 'off', contact: 'ops' } }, 1],
    [{ streaming: [{ ...whole.streaming[0], monitor: 'http://a' }] }, 1],
    [{ servers: [{ ...whole.servers[0], region: 'east' }] }, 1],
  ])('reports unknown fields without blocking changes: %j', (file, count) => {
    const reading = read(file);
    expect(reading.faults.map(({ kind }) => kind)).toEqual(Array.from({ length: count }, () => 'unknown'));
    expect(mayHideAudit(reading)).toBe(false);
  });
});
