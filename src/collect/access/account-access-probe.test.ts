import { expect, it } from 'vitest';
import { accountId, domainName } from '#domain/base/ids.ts';
import { err } from '#lib/result.ts';
import { replyOf } from '#testing/command-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import type { Transport } from '#transport/transport.ts';
import { AccountAccessProbe } from './account-access-probe.ts';

const account = { id: accountId('APP'), name: 'APP' };
const hub = domainName('');

/** Responds to every request, or to none while `slow` is set. */
function connection() {
  const asked: string[] = [];
  const state = { slow: false };
  const request: Transport['request'] = (subject) => {
    asked.push(subject);
    const info = { type: 'io.nats.jetstream.api.v1.account_info_response', memory: 0, storage: 0, streams: 0 };
    return Promise.resolve(state.slow ? err({ code: 'timeout' }) : replyOf(info));
  };
  return { asked, state, request };
}

function accessOver(transport: Pick<Transport, 'request'>) {
  const { signal } = new AbortController();
  const take = () => ({ observations: [], server: null, problem: null });
  const pattern = '{account}.$JS.API';
  const echo = { admit: () => true, totalOf: () => 0 };
  return new AccountAccessProbe({ transport, clock: fakeClock(), echo, take, signal, pattern, unreported: () => [] });
}

it('uses the account prefix while the account connection is slow, and switches to the connection once it responds', async () => {
  const access = accessOver(connection());
  const own = connection();
  own.state.slow = true;
  await access.attach(account, own);
  expect(access.route(account.id, hub)?.prefix).toEqual(['APP', '$JS', 'API']);
  expect(access.isOpen).toBe(true);
  own.state.slow = false;
  await access.probe([account], false);
  expect(access.route(account.id, hub)?.prefix).toEqual(['$JS', 'API']);
  expect(access.isOpen).toBe(false);
  const asked = own.asked.length;
  await access.probe([account], false);
  expect(own.asked).toHaveLength(asked);
});

it('keeps using the prefix while the account connection is probed again', async () => {
  const access = accessOver(connection());
  const own = connection();
  own.state.slow = true;
  await access.attach(account, own);
  const probing = access.probe([account], false);
  expect(access.route(account.id, hub)?.prefix).toEqual(['APP', '$JS', 'API']);
  await probing;
  expect(access.route(account.id, hub)?.prefix).toEqual(['APP', '$JS', 'API']);
});

it('stops using a friendly name as a prefix once it may be that of another account', async () => {
  const access = accessOver(connection());
  const named = (id: string, name: string) => ({ id: accountId(id), name });
  const accounts = [named('KEY1', 'shop'), named('KEY2', 'KEY3'), named('KEY4', 'bank')];
  const prefixes = () => accounts.map(({ id }) => access.route(id, hub)?.prefix[0]);
  await access.probe(accounts, false);
  expect(prefixes()).toEqual(['shop', 'KEY3', 'bank']);
  accounts.push(named('KEY3', 'shop'));
  await access.probe(accounts, false);
  expect(prefixes()).toEqual(['KEY1', 'KEY2', 'bank', 'KEY3']);
});

it('never uses a friendly name in the form of a public key as a prefix', async () => {
  const access = accessOver(connection());
  const id = accountId('KEY1');
  await access.probe([{ id, name: 'A'.repeat(56) }], false);
  expect(access.route(id, hub)?.prefix[0]).toBe('KEY1');
});
