import { describe, expect, it } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { accessSnippet } from './snippet.ts';

const facts = (account: string, name = account) => ({
  account: accountId(account),
  name,
  pattern: '{account}.$JS.API',
  system: '$SYS',
  parts: ['api', 'advisories'] as const,
});
const key = `A${'B2'.repeat(27)}C`;

describe('the account access snippet', () => {
  it("exports the API to the user's account and imports it under the configured prefix", () => {
    const { kind, text } = accessSnippet({ ...facts('ORDERS'), pattern: 'js.{account}' })!;
    expect(kind).toBe('configuration');
    expect(text).toContain('{ service: "$JS.API.>", response_type: stream, accounts: ["$SYS"] }');
    expect(text).toMatch(/\{ service: \{ account: "ORDERS", subject: "\$JS\.API\.>" \},\s+to: "js\.ORDERS\.>" \}/);
  });

  it('imports the advisories under the name of the account, and leaves out what exists already', () => {
    const { text } = accessSnippet({ ...facts('ORDERS'), pattern: 'js.{account}', parts: ['advisories'] })!;
    expect(text).toContain('{ stream: "$JS.EVENT.ADVISORY.>", accounts: ["$SYS"] }');
    expect(text).toContain('to: "ORDERS.$JS.EVENT.ADVISORY.>"');
    expect(text).not.toContain('API');
  });

  it('identifies accounts to nsc by public key, which works whatever their local names', () => {
    const { text } = accessSnippet({ ...facts(key, "it's; rm"), system: `A${'C3'.repeat(27)}D` })!;
    expect(text).toContain(`nsc add export --account ${key} `);
    expect(text).toContain(`nsc add import --account A${'C3'.repeat(27)}D `);
    expect(text).not.toContain('rm');
    expect(accessSnippet(facts(key))!.text).toContain('nsc add import --account "$SYS" ');
  });

  it('uses the key in the prefix when the name is not valid in a subject', () => {
    expect(accessSnippet(facts(key, 'my shop'))!.text).toContain(`--local-subject '${key}.$JS.API.>'`);
  });

  it.each(['my shop', 'a.b', '>', 'a\tb'])(
    'has no config file form for %j, whose prefix is not a valid subject',
    (name) => {
      expect(accessSnippet(facts(name))).toBeNull();
    },
  );

  it('uses nsc in operator mode, with the public key and the friendly name in the prefix', () => {
    const { kind, text } = accessSnippet(facts(key, 'ORDERS'))!;
    expect(kind).toBe('nsc');
    expect(text).toContain(`--token ${key}.activation --name 'ORDERS.$JS.API.>' --local-subject 'ORDERS.$JS.API.>'`);
  });

  it('exports the API to the system account only in operator mode', () => {
    const { text } = accessSnippet(facts(key))!;
    expect(text).toMatch(/^nsc add export .* --private$/m);
    expect(text).toMatch(/^nsc generate activation .* --target-account "\$SYS" /m);
  });

  it('is unavailable for the default account, which cannot be imported from', () => {
    expect(accessSnippet(facts('$G'))).toBeNull();
  });
});
