import { expect } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { JsonWriter, oneLineJson } from './json-writer.ts';

const start = fc.oneof(fc.string({ unit: 'binary-ascii' }), fc.string({ unit: 'binary' }), fc.constant('"\\\u2028'));
/** Up to several pieces long. */
const text = fc.tuple(start, fc.constantFrom(1, 1, 20, 80, 3000, 9000)).map(([part, times]) => part.repeat(times));

test.prop([fc.array(fc.tuple(text, fc.constantFrom(1, 1, 300)), { maxLength: 6 })])(
  'writes the bytes of the same JSON as strings give, across the ends of its pieces',
  (runs) => {
    const texts = runs.flatMap(([one, times]) => Array.from({ length: one.length > 300 ? 1 : times }, () => one));
    const writer = new JsonWriter();
    for (const one of texts) writer.string(one).raw(oneLineJson([one]));
    const expected = Buffer.from(texts.map((one) => oneLineJson(one) + oneLineJson([one])).join(''));
    expect(Buffer.concat(writer.pieces()).equals(expected)).toBe(true);
    expect(writer.byteLength).toBe(expected.length);
  },
);
