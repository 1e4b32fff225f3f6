import type { IncomingMessage } from 'node:http';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { Admission, HttpRefusal, WayIn } from '#service/access/admission.ts';
import type { Site } from '#service/access/site.ts';
import type { Place } from '#service/http/place.ts';
import type { StoredWall } from './wall-file.ts';
import type { Walls } from './walls.ts';

/** The longest that browsers keep a cookie. A running wall renews its own every day. */
const cookieLifetime: DurationMs = 400 * 24 * 3_600_000;

const notSignedIn: HttpRefusal = { status: 401, text: 'This browser has not opened an address of this wall.' };
const invalidCode: HttpRefusal = { status: 403, text: 'This wall’s address has been used or has expired.' };

/** All pages of a wall end together. No person has such a name. */
export function sessionOfWall(id: string): string {
  return `wall:${id}`;
}

/**
 * Decides every request that names a wall, by that wall's own cookie alone. It must be asked first, so that such a
 * request never gets the rights of a person who is signed in to the same browser.
 */
export function wallWay(site: Site, walls: Walls): WayIn {
  const kindOf = ({ id }: StoredWall) => `wall-${id}`;
  const setCookie = (wall: StoredWall, request: IncomingMessage, value: string) =>
    site.sessionCookie(request, value, cookieLifetime, kindOf(wall));

  function wallAt({ target, cluster }: Place, ifUnknown: HttpRefusal): Result<StoredWall, HttpRefusal> {
    const wall = walls.find(target.searchParams.get('wall') ?? '');
    if (wall?.cluster !== cluster.id) return err(ifUnknown);
    if (!wall.isRevoked) return ok(wall);
    return err({
      status: 410,
      text: 'This wall was revoked.',
      headers: { 'Set-Cookie': site.cookie('', 0, kindOf(wall)) },
    });
  }

  async function admit(wall: StoredWall, request: IncomingMessage): Promise<Result<Admission, HttpRefusal>> {
    const session = sessionOfWall(wall.id);
    for (const cookie of site.cookies(request, kindOf(wall))) {
      if (!(await walls.admit(wall, cookie))) continue;
      return ok({
        person: { name: session, role: 'wall' },
        session,
        isStillValid: () => Promise.resolve(walls.isOpenedBy(wall, cookie)),
        renewal: setCookie(wall, request, cookie),
        noteContact: () => walls.noteContact(wall),
      });
    }
    return err(notSignedIn);
  }

  return {
    async admit(request, place) {
      if (!place.target.searchParams.has('wall')) return null;
      const wall = wallAt(place, notSignedIn);
      return wall.ok ? admit(wall.value, request) : wall;
    },

    async signIn(proof, request, place) {
      if (!place.target.searchParams.has('wall')) return null;
      const wall = wallAt(place, invalidCode);
      if (!wall.ok) return wall;
      const cookie = proof.kind === 'code' ? walls.exchange(wall.value, proof.code) : null;
      // A kiosk opens its used address at every start.
      if (cookie === null) return (await admit(wall.value, request)).ok ? ok(null) : err(invalidCode);
      await walls.save();
      return ok(setCookie(wall.value, request, cookie));
    },
  };
}
