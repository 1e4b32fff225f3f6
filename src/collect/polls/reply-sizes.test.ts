import { describe, expect, it } from 'vitest';
import { accountId, serverName } from '#domain/base/ids.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { ReplySizes } from './reply-sizes.ts';

const app = accountId('APP');
const servers = ['n1', 'n2', 'n3'].map(serverName);
const round = { answered: new Set(servers), replies: 3, tookMs: 0, failure: null, interrupted: false, isCutOff: false };
const cutOff = { ...round, answered: new Set<never>(), bytes: 0, interrupted: true, isCutOff: true };
const sizesOf = (each: number, clock = fakeClock()) =>
  new ReplySizes({ assetsOf: () => new Map(servers.map((server) => [server, each])) }, clock);

describe("an account's consumers", () => {
  it.each([
    [3000, 'together'],
    [4000, 'inTurn'],
    [55_000, 'inTurn'],
    [56_000, 'omitted'],
  ])('%i on each server: %s', (each, route) => expect(sizesOf(each).routeOf(app)).toBe(route));

  it('are judged by their measured size, as with long descriptions', () => {
    const sizes = sizesOf(1000);
    sizes.note([app], { ...round, bytes: 3000 * 4000 });
    expect(sizes.routeOf(app)).toBe('inTurn');
  });

  it('are asked for more modestly after two dropped connections, and tried again after half an hour', async () => {
    const clock = fakeClock();
    const sizes = sizesOf(1000, clock);
    const routes = [cutOff, { ...round, bytes: 2e6 }, cutOff, cutOff, cutOff, cutOff].map((result) => {
      sizes.note([app], result);
      return sizes.routeOf(app);
    });
    expect(routes).toEqual(['together', 'together', 'together', 'inTurn', 'inTurn', 'omitted']);
    await clock.advance(1_800_000);
    expect(sizes.routeOf(app)).toBe('inTurn');
  });
});
