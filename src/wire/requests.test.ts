import { describe, expect, it } from 'vitest';
import { accountId, serverName } from '#domain/base/ids.ts';
import { connzBody } from './connz-request.ts';
import { accountJszBody, jszBody, raftzBody, streamNamesBody, type JszRequestOptions } from './requests.ts';

describe('a request body', () => {
  it('is empty without options, which every version accepts', () => {
    expect([jszBody(), jszBody({}), raftzBody(), accountJszBody()]).toEqual(Array(4).fill(''));
    expect(jszBody({ streams: false })).toBe('');
  });

  it("uses the servers' field names, not the console's", () => {
    const all = { accounts: true, streams: true, consumers: true, config: true };
    expect(JSON.parse(jszBody({ ...all, account: accountId('APP') }))).toEqual({
      accounts: true,
      streams: true,
      consumer: true,
      config: true,
      account: 'APP',
    });
    expect(JSON.parse(jszBody({ streams: true }))).toEqual({ streams: true, limit: 100_000 });
    expect(JSON.parse(raftzBody({ server: serverName('n1'), cluster: 'C1' }))).toEqual({
      server_name: 'n1',
      cluster: 'C1',
    });
    expect(JSON.parse(raftzBody({ account: accountId('A'), group: 'S-R3F-x' }))).toEqual({
      account: 'A',
      group: 'S-R3F-x',
    });
  });

  it("for JSZ never has a caller's limit or offset, even if one bypasses the types", () => {
    const smuggled = { streams: true, limit: 5, offset: 5 } as JszRequestOptions;
    expect(JSON.parse(jszBody(smuggled))).toEqual({ streams: true, limit: 100_000 });
    expect(JSON.parse(accountJszBody(smuggled))).toEqual({ streams: true });
  });

  it('for CONNZ has a limit between 1 and 1,024 and a non-negative offset', () => {
    expect(JSON.parse(connzBody({ offset: 0, limit: 1, state: 'closed', account: accountId('A') }))).toEqual({
      auth: true,
      offset: 0,
      limit: 1,
      state: 1,
      acc: 'A',
    });
    for (const limit of [0, -1, 1025, 1.5, NaN]) expect(() => connzBody({ offset: 0, limit })).toThrow('invariant');
    for (const offset of [-1, 0.5, NaN]) expect(() => connzBody({ offset, limit: 1 })).toThrow('invariant');
  });

  it('for STREAM.NAMES has a numeric offset, because servers reject a string', () => {
    expect(streamNamesBody(1024)).toBe('{"offset":1024}');
    expect(() => streamNamesBody(-1)).toThrow('invariant');
  });
});
