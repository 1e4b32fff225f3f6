import { describe, expect, it } from 'vitest';
import { anyJson, anyText } from '#testing/asset-config/any-config.ts';
import { readYaml } from '#testing/asset-config/yaml-reader.ts';
import { fc, test } from '#testing/property.ts';
import { yamlText } from './yaml.ts';

test.prop([anyJson])('round-trips arbitrary strings and keys through YAML', (json) => {
  expect(readYaml(yamlText(json))).toEqual(json);
});

test.prop([anyText])(
  'writes a string on one line, without characters that other parsers treat as line breaks',
  (text) => {
    expect(yamlText(text)).not.toMatch(/[\n\r\u0085\u2028\u2029]/);
  },
);

describe('quotes a string that YAML 1.1 would read as something else', () => {
  const words = ['true', 'FALSE', 'Yes', 'no', 'On', 'off', 'y', 'N', 'null', 'NULL', '~', '', 'NaN', '.inf'];
  const numbers = ['0', '-1', '+1', '1e3', '1_000', '0x1f', '0o7', '1.5', '.5', '12:30', '2026-01-02', '1,000'];
  const signs = [
    '- a',
    '-',
    '? a',
    'a: b',
    'a:',
    'a #b',
    '#a',
    '&a',
    '*a',
    '!a',
    '|',
    '>',
    '@a',
    '`a',
    '%a',
    '<<',
    '=',
  ];
  const blanks = [' a', 'a ', '\ta', 'a\n', '\na', 'a\r\nb', '"', "'", '\\', '{a}', '[a]', '---', '...'];
  it.each([...words, ...numbers, ...signs, ...blanks])('%j', (text) => {
    expect(yamlText(text)).toMatch(/^".*"$/);
    expect(yamlText({ [text]: text })).toBe(`${yamlText(text)}: ${yamlText(text)}`);
  });
});

it.each(['a', 'ORDERS', '_x', 'a-b_c.d/e', 'jetstream.nats.io/v1beta2', 'nulls', 'e3', 'none'])(
  'leaves an unambiguous word unquoted: %s',
  (text) => {
    expect(yamlText(text)).toBe(text);
  },
);

it.each([
  ['\u0000', '"\\u0000"'],
  ['\u001b', '"\\u001b"'],
  ['\u007f', '"\\u007f"'],
  ['\u0085', '"\\u0085"'],
  ['\u009f', '"\\u009f"'],
  ['\u2028', '"\\u2028"'],
  ['\u2029', '"\\u2029"'],
  ['\ufeff', '"\\ufeff"'],
  ['\uffff', '"\\uffff"'],
])('escapes a character that parsers reject or treat as a line break: %j', (text, written) => {
  expect(yamlText(text)).toBe(written);
});

it('leaves characters of any script unescaped', () => {
  expect(yamlText('漢字 é 🙂')).toBe('"漢字 é 🙂"');
});

it('writes an integer without losing digits', () => {
  expect(yamlText({ most: 2n ** 64n - 1n, least: -(2n ** 63n) })).toBe(
    'most: 18446744073709551615\nleast: -9223372036854775808',
  );
});

it.each([
  [[], '[]'],
  [{}, '{}'],
  [[[]], '- []'],
  [[[1, [2]], 3], '- - 1\n  - - 2\n- 3'],
  [{ a: [{}], b: { c: [] } }, 'a:\n  - {}\nb:\n  c: []'],
  [[{ a: 1, b: { c: [2] } }], '- a: 1\n  b:\n    c:\n      - 2'],
])('indents %j correctly', (json, written) => {
  expect(yamlText(json)).toBe(written);
});

test.prop([fc.string({ unit: 'binary' }), fc.string({ unit: 'binary' })])(
  'never writes two different strings the same way',
  (one, other) => {
    expect(yamlText(one) === yamlText(other)).toBe(one === other);
  },
);
