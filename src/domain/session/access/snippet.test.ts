import { describe, expect, it } from 'vitest';
import { accountId } from '../../base/ids';
import { accessSnippet } from './snippet';

const facts = (account: string, name = account) => ({
  account: accountId(account),
  name,
  pattern: '{account}.$JS.API',
  system: '$SYS',
});
const key = `A${'B2'.repeat(27)}C`;

describe('the configuration that gives access to an account', () => {
  it('exports the API to the account of the login, and imports it where this installation looks for it', () => {
    const { kind, text } = accessSnippet({ ...facts('ORDERS'), pattern: 'js.{account}' })!;
    expect(kind).toBe('configuration');
    expect(text).toContain('{ service: "$JS.API.>", response_type: stream, accounts: ["$SYS"] }');
    expect(text).toMatch(/\{ service: \{ account: "ORDERS", subject: "\$JS\.API\.>" \},\s+to: "js\.ORDERS\.>" \}/);
  });

  it('names accounts to nsc by their keys, which it finds whatever they are called there', () => {
    const { text } = accessSnippet({ ...facts(key, "it's; rm"), system: `A${'C3'.repeat(27)}D` })!;
    expect(text).toContain(`nsc add export --account ${key} `);
    expect(text).toContain(`nsc add import --account A${'C3'.repeat(27)}D `);
    expect(text).not.toContain('rm');
    expect(accessSnippet(facts(key))!.text).toContain('nsc add import --account "$SYS" ');
  });

  it('has the key in the prefix where no subject can hold the name', () => {
    expect(accessSnippet(facts(key, 'my shop'))!.text).toContain(`--local-subject '${key}.$JS.API.>'`);
  });

  it.each(['my shop', 'a.b', '>', 'a\tb'])('does not exist in a file for %j: its prefix is no subject', (name) => {
    expect(accessSnippet(facts(name))).toBeNull();
  });

  it('is signed in operator mode, by the public key and with the friendly name in the prefix', () => {
    const { kind, text } = accessSnippet(facts(key, 'ORDERS'))!;
    expect(kind).toBe('nsc');
    expect(text).toContain(`--src-account ${key} --remote-subject '$JS.API.>' --local-subject 'ORDERS.$JS.API.>'`);
  });

  it('does not exist for the default account, which nobody can import', () => {
    expect(accessSnippet(facts('$G'))).toBeNull();
  });
});
