import type { Person } from '#domain/session/access/roles.ts';
import { err, ok } from '#lib/result.ts';
import type { Decision, HttpRefusal, WayIn } from './admission.ts';
import type { BrowserSessions } from './browser-sessions.ts';
import { ownerGrant, readGrant, type Grant } from './grant.ts';
import { isSame, type Secrets } from './secrets.ts';

const invalidCode: HttpRefusal = {
  status: 403,
  text: 'This address has been used or has expired. Run "conclave open" for a new one.',
};

/** Lets in a browser that has opened a one-time address. `standingCode`: one that any number of browsers may use. */
export function addressWay(sessions: BrowserSessions, codes: Secrets, standingCode: string | null): WayIn {
  const redeem = async (code: string): Promise<Grant | null> => {
    if (standingCode !== null && isSame(code, standingCode)) return ownerGrant();
    const note = await codes.noteOf(code);
    return note !== null && (await codes.useUp(code)) ? readGrant(note) : null;
  };
  return {
    admit: (request) => sessions.admit(request, personOf),

    async signIn(proof, request) {
      if (proof.kind !== 'code') return null;
      const grant = await redeem(proof.code);
      // A used address is often opened again, from the terminal or a bookmark.
      if (grant === null) return (await sessions.has(request)) ? ok(null) : err(invalidCode);
      // A new session for the same person would only interrupt the browser's other pages.
      return ok((await sessions.has(request, grant)) ? null : await sessions.start(request, grant));
    },
  };
}

function personOf(grant: Grant): Decision<Person> {
  if (grant.by === 'address') return ok({ name: grant.name, role: grant.role });
  return grant.by === 'tenantAddress' ? ok({ name: grant.name, role: grant.role, account: grant.account }) : null;
}
