import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { provisionedWall, wallCodeLifetime, wallLimits } from '#domain/session/access/walls.ts';
import { Walls } from './walls.ts';

let stateFolder: string;
let now: number;
let warnings: string[];
let walls: Walls;

const open = () => Walls.open({ stateFolder, now: () => now, warn: (text) => warnings.push(text) });
const create = () => walls.create({ name: 'Lobby', query: 'scale=1.2' }, 'prod', 'ada')!;
const file = () => join(stateFolder, 'access', 'walls.json');
async function restart() {
  await walls.close();
  walls = await open();
}

beforeEach(async () => {
  stateFolder = mkdtempSync(join(tmpdir(), 'conclave-walls-'));
  now = 1_000_000;
  warnings = [];
  walls = await open();
});
afterEach(async () => {
  await walls.close();
  rmSync(stateFolder, { recursive: true });
});

describe('a one-time code', () => {
  it('is used up when its cookie comes back, and not by a response that was lost', async () => {
    const wall = create();
    const code = walls.issueCode(wall);
    const lost = walls.exchange(wall, code)!;
    const received = walls.exchange(wall, code)!;
    expect(await walls.admit(wall, lost)).toBe(false);
    expect(await walls.admit(wall, received)).toBe(true);
    expect(walls.exchange(wall, code)).toBeNull();
    expect(await walls.admit(wall, received)).toBe(true);
  });

  it('is no cookie, and its cookie is no code', async () => {
    const wall = create();
    const code = walls.issueCode(wall);
    expect(await walls.admit(wall, code)).toBe(false);
    const cookie = walls.exchange(wall, code)!;
    await walls.admit(wall, cookie);
    expect(walls.exchange(wall, cookie)).toBeNull();
  });

  it('expires, and its cookie does not', async () => {
    const [opened, forgotten] = [create(), create()];
    const cookie = walls.exchange(opened, walls.issueCode(opened))!;
    const code = walls.issueCode(forgotten);
    now += wallCodeLifetime;
    expect(walls.exchange(forgotten, code)).toBeNull();
    expect(await walls.admit(opened, cookie)).toBe(true);
  });

  it('replaces an unused one, and leaves signed-in browsers alone', async () => {
    const wall = create();
    const cookie = walls.exchange(wall, walls.issueCode(wall))!;
    await walls.admit(wall, cookie);
    const [unused, latest] = [walls.issueCode(wall), walls.issueCode(wall)];
    expect(walls.exchange(wall, unused)).toBeNull();
    expect(walls.exchange(wall, latest)).not.toBeNull();
    expect(walls.isOpenedBy(wall, cookie)).toBe(true);
  });
});

it('a token opens any number of times, and only the one that was unused for longest gives way', async () => {
  const wall = create();
  const [used, unused] = [walls.issueToken(wall), walls.issueToken(wall)];
  for (let boot = 0; boot < 50; boot += 1) expect(await walls.admit(wall, walls.exchange(wall, used)!)).toBe(true);
  expect(wall.keys).toHaveLength(2);
  for (let more = 0; more < 19; more += 1) walls.issueToken(wall);
  expect([used, unused].map((token) => walls.isOpenedBy(wall, token))).toEqual([true, false]);
});

it('keeps walls, contacts and revocations across a restart, and no secret', async () => {
  const [kept, revoked] = [create(), create()];
  const code = walls.issueCode(kept);
  const cookie = walls.exchange(kept, code)!;
  const token = walls.issueToken(revoked);
  await walls.admit(kept, cookie);
  walls.revoke(revoked);
  now += 5000;
  walls.noteContact(kept);
  await restart();
  expect(walls.list()).toMatchObject([{ id: kept.id, name: 'Lobby', createdBy: 'ada', lastContact: now }]);
  expect(await walls.admit(walls.find(kept.id)!, cookie)).toBe(true);
  expect(await walls.admit(walls.find(revoked.id)!, token)).toBe(false);
  expect(walls.exchange(walls.find(revoked.id)!, token)).toBeNull();
  for (const secret of [code, cookie, token]) expect(readFileSync(file(), 'utf8')).not.toContain(secret);
});

it('has a limit for walls, and one for revoked walls', () => {
  const [first] = Array.from({ length: wallLimits.walls }, create);
  expect(create()).toBeNull();
  walls.revoke(first!);
  for (let round = 0; round < 199; round += 1) walls.revoke(create());
  expect(walls.find(first!.id)).toBeDefined();
  walls.revoke(create());
  expect(walls.find(first!.id)).toBeUndefined();
});

it('says that a change was not saved, applies it, and saves it later', async () => {
  mkdirSync(file(), { recursive: true });
  const { id } = create();
  expect(await walls.save()).toBe(false);
  expect(warnings).toEqual([expect.stringContaining('cannot be saved')]);
  rmSync(file(), { recursive: true });
  await restart();
  expect(walls.list()).toMatchObject([{ id }]);
});

it('the provisioned wall stays revoked until its code changes, and goes with its option', async () => {
  const opens = (code: string) => walls.exchange(walls.find(provisionedWall)!, code) !== null;
  walls.provision('first', 'prod');
  expect(opens('first')).toBe(true);
  walls.revoke(walls.find(provisionedWall)!);
  await restart();
  walls.provision('first', 'prod');
  expect(opens('first')).toBe(false);
  expect(warnings).toEqual([expect.stringContaining('new code')]);
  walls.provision('second', 'prod');
  expect([opens('first'), opens('second')]).toEqual([false, true]);
  walls.provision(null, 'prod');
  expect(walls.list()).toEqual([]);
});

it('the provisioned wall keeps its cluster until its code changes', async () => {
  walls.provision('first', 'prod');
  await restart();
  walls.provision('first', 'staging');
  expect(walls.find(provisionedWall)?.cluster).toBe('prod');
  walls.provision('second', 'staging');
  expect(walls.find(provisionedWall)?.cluster).toBe('staging');
});
