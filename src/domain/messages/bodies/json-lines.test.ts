import { describe, expect, it } from 'vitest';
import { fc, test, tries } from '#testing/property.ts';
import { jsonLines } from './json-lines.ts';

/** Keys and values in display order. */
const drawn = (text: string) =>
  jsonLines(text)?.flatMap(({ name, content }) =>
    content.kind === 'close' ? [] : [[name, content.kind === 'value' ? content.text : content.bracket]],
  ) ?? null;

describe('the lines of a JSON document', () => {
  it.each([
    ['-0', '-0'],
    ['1E400', '1E400'],
    ['1e-7', '1e-7'],
    ['0.10', '0.10'],
    ['18446744073709551615', '18446744073709551615'],
    ['-9223372036854775808', '-9223372036854775808'],
    [`1${'0'.repeat(5_000)}`, `1${'0'.repeat(5_000)}`],
  ])('keep the number %s as written', (text, expected) => {
    expect(drawn(text)).toEqual([[null, expected]]);
    expect(drawn(` [\n${text}\t] `)).toEqual([
      [null, '['],
      [null, expected],
    ]);
  });

  it("hold unescaped keys and strings in any script, including JavaScript's special names", () => {
    const names = ['', '__proto__', 'constructor', 'a"b', 'a\\', '漢字', '\u0000', '\ud800', 'a\u2028b', ':,{}[]'];
    const members = names.map((name) => `${JSON.stringify(name)}:${JSON.stringify(name)}`);
    expect(drawn(`{${members.join(',')}}`)).toEqual([[null, '{'], ...names.map((name) => [name, name])]);
    expect(drawn(String.raw`{"\u0061\/":"\ud83d\ude00"}`)).toEqual([
      [null, '{'],
      ['a/', '😀'],
    ]);
  });

  it('distinguish keys from values after every kind of punctuation', () => {
    expect(drawn('{"a":["b",{"c":"d"},"e"],"f":{},"g":"h"}')).toEqual([
      [null, '{'],
      ['a', '['],
      [null, 'b'],
      [null, '{'],
      ['c', 'd'],
      [null, 'e'],
      ['f', '{'],
      ['g', 'h'],
    ]);
  });

  it.each(['nul', '{a:1}', "{'a':1}", '[1,]', '01', '.5', '+1', 'NaN', '"a\nb"', '[1] x', '\ufeff[]', '{"a" 1}', ' '])(
    'are null for invalid JSON: %j',
    (text) => {
      expect(jsonLines(text)).toBeNull();
    },
  );

  it('are produced up to the length limit and null above it', () => {
    const text = (length: number) => `"${'x'.repeat(length - 2)}"`;
    expect(jsonLines(text(4_000_000))).toHaveLength(1);
    expect(jsonLines(text(4_000_001))).toBeNull();
  });

  it('are produced for input consisting entirely of escapes or whitespace', () => {
    const [line] = jsonLines(`"${String.raw`\n`.repeat(1_999_999)}"`) ?? [];
    expect(line?.content.kind === 'value' && line.content.text.length).toBe(1_999_999);
    expect(jsonLines(`[${' '.repeat(3_900_000)}]`)).toHaveLength(2);
  });

  const chunks = fc.constantFrom('{', '}', '[', ']', ',', ':', '"', '\\', '"a"', '1', '-', 'e', 'true', 'null', ' ');
  test.prop([fc.array(chunks, { maxLength: 12 })], tries(2_000))(
    'are produced exactly when the text is valid JSON',
    (parts) => {
      const text = parts.join('');
      let isJson = true;
      try {
        JSON.parse(text);
      } catch {
        isJson = false;
      }
      expect(jsonLines(text) !== null).toBe(isJson);
    },
  );
});
