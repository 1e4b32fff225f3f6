import type { DurationMs } from '#domain/base/time.ts';
import { randomId } from '#lib/random-id.ts';
import type { ServiceAccess } from '#state/engine/service-port.ts';
import { ownWall } from '#state/service/service-request.ts';
import { accessDenial, checkAccess, noteAdmitted, redeemCode } from './service-access.ts';

/** How often a wall renews its cookie, which each check of its access does (ms). */
const renewEvery: DurationMs = 24 * 3_600_000;
/** How often a person's page passes through a proxy, which checks a socket only when it opens (ms). */
const readmitEvery: DurationMs = 45_000;

/** Keeps a person's page or a wall admitted, by what its browser or a proxy adds to each request. */
export function cookieAccess(): ServiceAccess {
  const page = randomId();
  const isWall = ownWall() !== null;
  return {
    page,
    ready: redeemCode,
    check: () => checkAccess(),
    whileOpen(closed, close) {
      noteAdmitted();
      const readmit = async () => {
        if (!(await checkAccess(page)) && accessDenial.getState() !== null) close();
      };
      const timer = setInterval(() => void (isWall ? checkAccess() : readmit()), isWall ? renewEvery : readmitEvery);
      closed.addEventListener('abort', () => clearInterval(timer));
      if (isWall) void checkAccess();
    },
  };
}
