import type { IncomingMessage } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import type { DurationMs } from '#domain/base/time.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { err, ok } from '#lib/result.ts';
import { Serial } from '#lib/serial.ts';
import type { AccessLog } from '#service/log/access-log.ts';
import { admitWhile, type Admission, type Decision } from './admission.ts';
import { credentialOf, type CredentialFile } from './credentials.ts';
import { readGrant, type Grant, type StampedGrant } from './grant.ts';
import type { Secrets } from './secrets.ts';
import type { Site } from './site.ts';

/** Says whom a grant lets in now. */
export type PersonOf = (grant: Grant, token: string) => Decision<Person> | Promise<Decision<Person>>;

/** How often the files of people are looked at while nobody asks (ms). */
const lookEvery: DurationMs = 1000;

/** The browsers that people have signed in. Each has one cookie, whichever way it signed in. */
export class BrowserSessions {
  readonly #changes = new Serial();
  readonly #timers: NodeJS.Timeout[] = [];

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
      const renewal = this.site.isExposed(request, token) ? { renewal: this.#cookie(request, token) } : {};
      if (decision.ok) return ok({ ...decision.value, ...renewal, signOut });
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
    return this.#changes.run(async () => {
      const token = await this.tokens.issue(JSON.stringify(grant));
      if (enclosure !== undefined) await this.tokens.enclose(token, enclosure);
      await this.end(this.site.cookies(request));
      this.log.signedIn(request, grant);
      return this.#cookie(request, token);
    });
  }

  async end(tokens: readonly string[]): Promise<void> {
    for (const token of tokens) await this.tokens.useUp(token);
  }

  /**
   * Returns the same file. Whenever it has changed, the sign-ins whose line is gone are withdrawn for good, so that
   * putting the line back does not revive them. They are kept, to tell each browser why it is refused.
   */
  follow(file: CredentialFile, isByFile: (grant: StampedGrant) => boolean): CredentialFile {
    let seen: ReturnType<CredentialFile> | null = null;
    const look = () => {
      const now = file();
      if (now !== seen && now.ok) this.#withdraw((grant) => isByFile(grant) && credentialOf(grant, now.value) === null);
      seen = now;
      return now;
    };
    look();
    this.#timers.push(setInterval(look, lookEvery));
    return look;
  }

  close(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    return this.#changes.idle();
  }

  #withdraw(isGone: (grant: StampedGrant) => boolean): void {
    const change = (note: string) => {
      const grant = readGrant(note);
      return grant !== null && 'stamp' in grant && isGone(grant) ? JSON.stringify({ ...grant, stamp: '' }) : note;
    };
    void this.#changes.run(() => this.tokens.changeNotes(change));
  }

  #cookie(request: IncomingMessage, token: string): string {
    return this.site.sessionCookie(request, token, this.tokens.lifetime);
  }

  async #personOf(token: string, personOf: PersonOf): Promise<Decision<Person>> {
    const grant = await this.#grantOf(token);
    return grant === null ? null : personOf(grant, token);
  }

  async #grantOf(token: string): Promise<Grant | null> {
    await this.#changes.idle();
    const note = await this.tokens.noteOf(token);
    return note === null ? null : readGrant(note);
  }
}
