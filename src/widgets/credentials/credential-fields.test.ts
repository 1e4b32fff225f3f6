import { describe, expect, it } from 'vitest';
import { credentialsOf, emptyCredentialFields, credentialKinds, extractUrlCredentials } from './credential-fields.ts';

describe('credentials', () => {
  it('are incomplete until their fields are filled in, unless anonymous', () => {
    const complete = credentialKinds.filter((kind) => credentialsOf({ ...emptyCredentialFields, kind }) !== null);
    expect(complete).toEqual(['anonymous']);
  });

  it('keep a password verbatim and trim a pasted key', () => {
    expect(credentialsOf({ ...emptyCredentialFields, user: 'a', password: ' p ' })).toEqual({
      kind: 'password',
      user: 'a',
      password: ' p ',
    });
    expect(credentialsOf({ ...emptyCredentialFields, kind: 'nkey', seed: ' SUA\n' })).toEqual({
      kind: 'nkey',
      seed: 'SUA',
    });
  });

  it('include only the fields of the selected kind', () => {
    const typed = { ...emptyCredentialFields, user: 'a', password: 'p', token: 't', seed: 'SU' };
    expect(credentialsOf({ ...typed, kind: 'token' })).toEqual({ kind: 'token', token: 't' });
  });

  it('are extracted from a URL', () => {
    expect(extractUrlCredentials('wss://n1:443, wss://n2')).toEqual({ addresses: 'wss://n1:443, wss://n2', login: {} });
    for (const [pasted, addresses, login] of [
      ['wss://ada:p%40ss:word@n1:443', 'wss://n1:443', { kind: 'password', user: 'ada', password: 'p@ss:word' }],
      ['ws://n1\nws://ada:100%@n2', 'ws://n1\nws://n2', { kind: 'password', user: 'ada', password: '100%' }],
      ['ada:secret@n1:4222', 'n1:4222', { kind: 'password', user: 'ada', password: 'secret' }],
      ['wss://ada:p@s/s,x@n1,wss://n2', 'wss://n1,wss://n2', { kind: 'password', user: 'ada', password: 'p@s/s,x' }],
      ['ws://n1,ws://ada:a@b@n2', 'ws://n1,ws://n2', { kind: 'password', user: 'ada', password: 'a@b' }],
      ['nats://t0ken@n1', 'nats://n1', { kind: 'token', token: 't0ken' }],
    ] as const)
      expect(extractUrlCredentials(pasted)).toEqual({ addresses, login });
  });
});
