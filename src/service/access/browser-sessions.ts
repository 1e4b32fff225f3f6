import type { IncomingMessage } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import type { Person } from '../../domain/session/access/roles';
import { err, ok } from '../../lib/result';
import { Serial } from '../../lib/serial';
import type { AccessLog } from '../log/access-log';
import { admitWhile, type Admission, type Decision } from './admission';
import { readGrant, type Grant } from './grant';
import type { Secrets } from './secrets';
import type { Site } from './site';

/** Says whom a grant lets in now. */
export type PersonOf = (grant: Grant, token: string) => Decision<Person> | Promise<Decision<Person>>;

/** The browsers that people have signed in. Each has one cookie, whichever way it signed in. */
export class BrowserSessions {
  readonly #starts = new Serial();

  constructor(
    private readonly site: Site,
    readonly tokens: Secrets,
    private readonly log: Pick<AccessLog, 'signedIn'>,
  ) {}

  /** `beforeSignOut` can still read what is enclosed with the cookie. */
  async admit(
    request: IncomingMessage,
    personOf: PersonOf,
    beforeSignOut?: (token: string) => Promise<void>,
  ): Promise<Decision<Admission>> {
    for (const token of this.site.cookies(request)) {
      const decision = await admitWhile(token, () => this.#personOf(token, personOf));
      if (decision === null) continue;
      const signOut = async () => {
        await beforeSignOut?.(token);
        await this.tokens.useUp(token);
        return this.site.cookie('', 0);
      };
      if (decision.ok) return ok({ ...decision.value, signOut });
      const suspended = decision.error.status === 401 ? null : await this.#grantOf(token);
      return suspended === null ? decision : err({ ...decision.error, session: { name: suspended.name, signOut } });
    }
    return null;
  }

  /** Whether the browser has a session with this grant, or without one, with any. */
  async has(request: IncomingMessage, wanted?: Grant): Promise<boolean> {
    const grants = await Promise.all(this.site.cookies(request).map((token) => this.#grantOf(token)));
    return grants.some((grant) => grant !== null && isDeepStrictEqual(grant, wanted ?? grant));
  }

  /** Ends the session that the browser has, and returns the `Set-Cookie` header of a new one. */
  start(request: IncomingMessage, grant: Grant, enclosure?: string): Promise<string> {
    return this.#starts.run(async () => {
      const token = await this.tokens.issue(JSON.stringify(grant));
      if (enclosure !== undefined) await this.tokens.enclose(token, enclosure);
      await this.end(this.site.cookies(request));
      this.log.signedIn(request, grant);
      return this.site.cookie(token, this.tokens.lifetime);
    });
  }

  async end(tokens: readonly string[]): Promise<void> {
    for (const token of tokens) await this.tokens.useUp(token);
  }

  async #personOf(token: string, personOf: PersonOf): Promise<Decision<Person>> {
    const grant = await this.#grantOf(token);
    return grant === null ? null : personOf(grant, token);
  }

  async #grantOf(token: string): Promise<Grant | null> {
    const note = await this.tokens.noteOf(token);
    return note === null ? null : readGrant(note);
  }
}
