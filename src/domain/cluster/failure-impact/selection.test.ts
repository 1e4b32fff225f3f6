import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { serverName } from '#domain/base/ids.ts';
import { selectionOf, selectionText } from './selection.ts';

// A server name contains no whitespace, which the server's own configuration check rejects.
const name = fc.string({ minLength: 1 }).filter((text) => !/\s/.test(text));

describe('servers in a URL', () => {
  test.prop([fc.uniqueArray(fc.oneof(name, fc.constantFrom('a,b', '%', '%2C', '%25', ',')), { maxLength: 5 })])(
    'round-trip, whatever their names',
    (names) => {
      const servers = names.map(serverName);
      expect(selectionOf(selectionText(servers))).toEqual(servers.toSorted());
    },
  );

  it('may be written by hand', () => {
    expect(selectionOf(' n4, n1,,n4')).toEqual(['n4', 'n1']);
    expect(selectionText([serverName('n4'), serverName('n1'), serverName('n4')])).toBe('n1,n4');
    expect(selectionOf('')).toEqual([]);
  });
});
