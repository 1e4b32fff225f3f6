import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Place } from '#service/http/place.ts';
import { hashToken, tokensFile } from './credentials.ts';
import { watchEntries } from './entry-file.ts';
import { personByRoles, rolesFile } from './roles-file.ts';

const inProd = { cluster: { labelInRoles: 'prod' } } as unknown as Place;

function open(...lines: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'conclave-roles-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'roles');
  writeFileSync(path, lines.join('\n'));
  const warnings: string[] = [];
  const watched = watchEntries(path, rolesFile, ['production', 'staging'], {
    warn: (text) => void warnings.push(text.replace(path, 'FILE')),
  });
  if (!watched.ok) throw new Error(watched.error.problem);
  const rightsOf = (name: string, ...groups: string[]) => {
    const person = personByRoles({ name, groups }, watched.value, inProd);
    return person.ok ? [person.value.role, person.value.account].filter(Boolean).join('@') : 'no role';
  };
  return { rightsOf, warnings, path };
}

describe('an address in another case', () => {
  it.each([
    ['kim@example.com', 'Kim@example.com'],
    ['Kim@Example.com', 'kim@example.com'],
    ['kim@example.com', 'KIM@EXAMPLE.COM'],
  ])('is the same person: the line of %s counts for %s', (written, sent) => {
    expect(open('@sre:administrator', `${written}:viewer`).rightsOf(sent, 'sre')).toBe('viewer');
    expect(open('*:viewer', `${written}:operator`).rightsOf(sent)).toBe('operator');
  });

  it('may have a second line that says the same', () => {
    const { rightsOf, warnings } = open('kim@example.com:operator', 'Kim@example.com:operator');
    expect([rightsOf('kim@example.com'), warnings]).toEqual(['operator', []]);
  });

  it.each([
    ['administrator', 'viewer', 'viewer'],
    ['operator@ORDERS', 'viewer', 'viewer@ORDERS'],
    ['operator@ORDERS', 'operator@BILLING', 'no role'],
    ['operator', 'staging=operator', 'no role'],
  ])('with the lines %s and %s gets only what both allow', (first, second, rights) => {
    const { rightsOf, warnings } = open(`kim@example.com:${first}`, '# Again:', `Kim@example.com:${second}`);
    expect([rightsOf('kim@example.com'), rightsOf('Kim@example.com')]).toEqual([rights, rights]);
    expect(warnings).toEqual([expect.stringMatching(/^Line 3 of the roles file FILE .* line 1\b/)]);
  });
});

const decorated = [
  '"alice@example.com"',
  "'alice@example.com'",
  '“Alice@example.com”',
  '`alice@example.com`',
  '<alice@example.com>',
  'Alice Example <alice@example.com>',
  'mailto:alice@example.com',
  '- alice@example.com',
  'bob@example.com, alice@example.com',
  'alice@example.com;bob@example.com',
  'alice\u200B@example.com',
  'alice＠example.com',
];

describe.each([...decorated.map((written) => [written, 'alice@example.com']), ['"alice"', 'alice']])(
  'the line of %s',
  (written, sent) => {
    it('limits the person whom it means, and is reported', () => {
      const { rightsOf, warnings } = open('@dev:administrator', `${written}:viewer`);
      expect(rightsOf(sent, 'dev')).toBe('viewer');
      expect(rightsOf('carol@example.com', 'dev')).toBe('administrator');
      expect(warnings).toEqual([expect.stringMatching(/^Line 2 of the roles file FILE /)]);
    });

    it('gives that person nothing', () => {
      const { rightsOf } = open('@dev:viewer', `${written}:administrator`);
      expect([rightsOf(sent, 'dev'), rightsOf(sent)]).toEqual(['viewer', 'no role']);
    });
  },
);

describe('a name that is no address, in another case', () => {
  it.each([
    ['bob', 'Bob'],
    ['jörg@example.com', 'JÖRG@example.com'],
  ])('may be somebody else, so the line of %s only limits %s', (written, sent) => {
    expect(open('@sre:administrator', `${written}:viewer`).rightsOf(sent, 'sre')).toBe('viewer');
    expect(open('*:viewer', `${written}:administrator`).rightsOf(sent)).toBe('viewer');
  });

  it('keeps its own line', () => {
    const { rightsOf, warnings } = open('aB1:administrator', 'Ab1:viewer');
    expect([rightsOf('aB1'), rightsOf('Ab1'), warnings]).toEqual(['administrator', 'viewer', []]);
  });
});

it.each(["o'brien@example.com", 'Alice Example', 'accounts.google.com:alice@example.com', 'a_b.com#EXT#@example.com'])(
  'takes the name %s as it is written',
  (name) => {
    const { rightsOf, warnings } = open('@dev:operator', `${name}:administrator`);
    expect([rightsOf(name), warnings]).toEqual(['administrator', []]);
  },
);

it('does not take a part of a name, or a group, for a person', () => {
  const { rightsOf } = open(
    '@dev:operator',
    'Alice Example:viewer',
    '@ops@example.com:viewer',
    'malice@example.com:viewer',
  );
  for (const name of ['alice', 'ops@example.com', 'alice@example.com']) expect(rightsOf(name, 'dev')).toBe('operator');
});

it.each(['"@sre"', '@"sre"', '"*"'])('reports the quotes of %s, and gives nothing for that line', (written) => {
  const { rightsOf, warnings } = open(`${written}:administrator`);
  expect([rightsOf('bob', 'sre'), warnings.length]).toEqual(['no role', 1]);
});

it('reports a line once, when it is added to the file of a running service', () => {
  const { rightsOf, warnings, path } = open('@dev:administrator');
  writeFileSync(path, '@dev:administrator\n"bob":viewer');
  expect([rightsOf('bob', 'dev'), rightsOf('bob', 'dev'), warnings.length]).toEqual(['viewer', 'viewer', 1]);
});

it.each([
  ['@dev:prodution=administrator', /cluster "prodution", .* probably means "production"/],
  ['@dev:Staging=operator', /probably means "staging"/],
  ['@dev:lab=operator', /Its clusters are: production, staging/],
  ['@dev,@ops:operator', /several people or groups/],
  ['@dev @ops:operator', /several people or groups/],
  ['@dev, ops:operator', /several people or groups/],
  ['alice;bob:operator', /several people or groups/],
  ['*@example.com:viewer', /no wildcard/],
  ['@team-*:viewer', /no wildcard/],
])('warns of the line %s, which never matches', (line, warning) => {
  expect(open('# People', line).warnings).toEqual([expect.stringMatching(new RegExp(`^Line 2 .*${warning.source}`))]);
});

it.each(['@cn=dev,ou=groups:viewer', '@Site Reliability:staging=operator', '@/dev/eu:viewer', '*:viewer'])(
  'does not warn of the line %s',
  (line) => expect(open(line).warnings).toEqual([]),
);

it('warns of a misspelt cluster in the tokens file too', () => {
  const { path } = open();
  writeFileSync(path, `ci:prodution=viewer:${hashToken('a')}`);
  const warn = vi.fn();
  watchEntries(path, tokensFile, ['production'], { warn });
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/^Line 1 of the tokens file .* "production"/));
});
