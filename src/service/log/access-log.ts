import type { IncomingMessage } from 'node:http';
import type { BlockList } from 'node:net';
import type { DurationMs } from '#domain/base/time.ts';
import type { Result } from '#lib/result.ts';
import { clientOf } from '#service/access/addresses.ts';
import type { Admission, HttpRefusal } from '#service/access/admission.ts';
import type { Grant } from '#service/access/grant.ts';
import { rightsKey } from '#service/access/holder.ts';
import { notSignedIn } from '#service/access/refusals.ts';
import type { Place } from '#service/http/place.ts';
import type { LogFacts, Terminal } from '#service/terminal.ts';
import { RecentKeys } from './recent-keys.ts';

const proofs: Readonly<Record<Grant['by'], string>> = {
  address: 'an address',
  tenantAddress: 'an address',
  password: 'a password',
  token: 'a token',
  oidc: 'OpenID Connect',
};
const refusalStatuses: readonly number[] = [401, 403, 410, 429];
/** How often someone is logged who has no sign-in of its own, as behind a proxy or with a bearer token (ms). */
const admissionsEvery: DurationMs = 3_600_000;

/** Logs who comes, who goes and who is refused over HTTP. */
export class AccessLog {
  readonly #decisions = new WeakMap<IncomingMessage, Result<Admission, HttpRefusal>>();
  readonly #admitted = new RecentKeys(admissionsEvery);

  constructor(
    private readonly terminal: Terminal,
    private readonly proxies: BlockList,
  ) {}

  signedIn(request: IncomingMessage, grant: Grant): void {
    const subject = grant.by === 'oidc' ? grant.subject : undefined;
    this.#say(request, grant.name, `signed in with ${proofs[grant.by]}`, { event: 'sign-in', subject });
  }

  signedOut(request: IncomingMessage, name: string): void {
    this.#say(request, name, 'signed out', { event: 'sign-out' });
  }

  /** Call with what the gate has decided. */
  decided(request: IncomingMessage, decision: Result<Admission, HttpRefusal>): void {
    this.#decisions.set(request, decision);
    if (!decision.ok || decision.value.signOut !== undefined) return;
    const { name, role, account } = decision.value.person;
    const key = rightsKey(decision.value.person) + clientOf(request, this.proxies);
    if (this.#admitted.isNew(key, Date.now()))
      this.#say(request, name, 'was let in', { event: 'sign-in', role, account });
  }

  /** Call with every response. */
  responded(request: IncomingMessage, status: number, place: Place | null): void {
    const decision = this.#decisions.get(request);
    const person = decision?.ok === true ? decision.value.person : undefined;
    const refusal = decision?.ok === false ? decision.error : undefined;
    // That is how every visit begins.
    if (!refusalStatuses.includes(status) || refusal === notSignedIn) return;
    // The rest of a path may be a secret.
    const path = /^(\/api\/v\d)?\/[a-z-]{0,20}/.exec(place?.target.pathname ?? '')?.[0] ?? '/';
    this.terminal.warn(`Refused ${request.method ?? ''} ${path}. ${refusal?.text ?? ''}`.trim(), {
      event: 'refusal',
      person: person?.name ?? refusal?.person,
      role: person?.role,
      account: person?.account,
      status,
      client: clientOf(request, this.proxies),
      context: place?.cluster.label ?? undefined,
    });
  }

  #say(request: IncomingMessage, person: string, what: string, facts: LogFacts): void {
    const client = clientOf(request, this.proxies);
    this.terminal.say(`${person} ${what} from ${client}.`, { ...facts, person, client });
  }
}
