import { describe, expect, it } from 'vitest';
import { eventClient } from './event-client.ts';

const client = { host: '10.0.0.7', acc: 'APP', user: 'app', name: 'deployer', lang: 'go', ver: '1.45.0' };
const userOf = (fields: object, version: string | null, login: 'accepted' | 'refused') =>
  eventClient({ ...client, ...fields }, version, login).user;

describe('the client of an event', () => {
  it('has its account, name, user, address and library, and nothing else', () => {
    expect(eventClient({ ...client, jwt: 'eyJ0' }, '2.15.3', 'accepted')).toEqual({
      account: 'APP',
      name: 'deployer',
      user: 'app',
      isUserWithheld: false,
      address: '10.0.0.7',
      language: 'go 1.45.0',
    });
  });

  it('has no account if it was refused', () => {
    expect(eventClient({ ...client, acc: '$G' }, '2.15.3', 'refused').account).toBeNull();
  });

  it.each([
    ['2.9.10', null],
    ['2.10.27', null],
    ['2.10.28', 'app'],
    ['2.11.1', null],
    ['2.11.2', 'app'],
    [null, null],
  ])('that %s refused has the user %s, because older servers put a token there', (version, user) => {
    expect(eventClient(client, version, 'refused')).toMatchObject({ user, isUserWithheld: user === null });
  });

  it('that an older server accepted has its user, unless it can have used a token', () => {
    expect(userOf({}, '2.10.27', 'accepted')).toBe('app');
    expect(userOf({ acc: '$G' }, '2.10.27', 'accepted')).toBeNull();
    expect(userOf({ issuer_key: 'APP' }, '2.10.27', 'accepted')).toBeNull();
  });

  it('shows a public key on any server, and a seed or a JWT on none', () => {
    const key = `U${'A'.repeat(55)}`;
    expect(userOf({ user: key }, '2.9.10', 'refused')).toBe(key);
    for (const user of [`SUPQ2${'A'.repeat(56)}`, `SU${'A'.repeat(56)}`, 'eyJ0eXAi.e30.c2ln', '[REDACTED]'])
      expect(userOf({ user }, '2.15.3', 'refused')).toBeNull();
  });

  it('cannot fill the timeline with a long name', () => {
    expect(eventClient({ name: 'x'.repeat(4000) }, '2.15.3', 'refused').name).toHaveLength(128);
  });
});
