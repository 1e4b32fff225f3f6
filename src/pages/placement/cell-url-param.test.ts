import { describe, expect, it } from 'vitest';
import { accountId, consumerName, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { encodeCellRef, parseCellRef, streamOf, streamText } from './cell-url-param.ts';

const key = (account: string, name: string, domain = '') =>
  streamKey(domainName(domain), accountId(account), streamName(name));
const spot = (stream: ReturnType<typeof key>, consumer: string | null = null) => ({
  stream,
  consumer: consumer === null ? null : consumerName(consumer),
  server: serverName('n1'),
});

describe('a cell in a URL', () => {
  it('is readable and omits absent parts', () => {
    expect(encodeCellRef(spot(key('APP', 'ORDERS')))).toBe('n1/APP/ORDERS');
    expect(encodeCellRef(spot(key('APP', 'ORDERS'), 'mail'))).toBe('n1/APP/ORDERS/mail');
    expect(encodeCellRef(spot(key('APP', 'ORDERS', 'leaf')))).toBe('n1/APP/ORDERS//leaf');
    expect(encodeCellRef(null)).toBe('');
    expect(streamText(key('APP', 'ORDERS'))).toBe('APP/ORDERS');
  });

  it('round-trips with any names', () => {
    for (const name of ['ORDERS', 'a/b', '100%', '%2F', 'ü 🜁', '=cmd()', '<img src=x>'])
      for (const one of [spot(key(name, name)), spot(key(name, name, name), name)]) {
        expect(parseCellRef(encodeCellRef(one))).toEqual(one);
        expect(streamOf(streamText(one.stream))).toBe(one.stream);
      }
  });

  it('is null if incomplete', () => {
    for (const text of ['', 'n1', 'n1/APP', '/APP/ORDERS', 'n1//ORDERS']) expect(parseCellRef(text)).toBeNull();
    for (const text of ['', 'APP', '/ORDERS']) expect(streamOf(text)).toBeNull();
  });
});
