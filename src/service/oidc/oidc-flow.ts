import type { IncomingMessage } from 'node:http';
import { randomPKCECodeVerifier } from 'openid-client';
import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { HttpRefusal } from '#service/access/admission.ts';
import type { BrowserSessions } from '#service/access/browser-sessions.ts';
import { decrypt, encrypt } from '#service/access/cipher.ts';
import { newSecret } from '#service/access/secrets.ts';
import type { Site } from '#service/access/site.ts';
import type { HttpCall } from '#service/http/place.ts';
import type { Redirection } from '#service/http/reply.ts';
import { parseJson } from '#service/state/json-file.ts';
import type { Terminal } from '#service/terminal.ts';
import type { IdentityProvider } from './provider.ts';
import type { ProviderSessions } from './provider-sessions.ts';

/** The time that a person has at the provider (ms). */
const flowLasts: DurationMs = 900_000;
/** For how long the sign-in screen says that it failed (ms). */
const failureLasts: DurationMs = 120_000;
/** With the rest, it must fit into a cookie of 4 KiB. */
const maxReturnLength = 2400;
const failures = ['providerDown', 'providerRefused'] as const;
type FlowFailure = (typeof failures)[number];
const foreignReturn: HttpRefusal = { status: 403, text: 'A sign-in can only return to a page of this service.' };

const pendingSchema = v.object({
  state: v.string(),
  nonce: v.string(),
  verifier: v.string(),
  returnTo: v.string(),
  until: v.number(),
  /** The browser's sessions. It does not send their cookies when it comes back from another site. */
  earlier: v.array(v.string()),
});
type PendingSignIn = v.InferOutput<typeof pendingSchema>;

type FlowStep = Result<Redirection, HttpRefusal>;

interface OidcFlowDeps {
  readonly site: Site;
  readonly provider: IdentityProvider;
  readonly browsers: BrowserSessions;
  readonly sessions: ProviderSessions;
  readonly terminal: Terminal;
}

/** Sends a browser to the provider and takes it back. Meanwhile only the browser keeps anything, in a cookie. */
export class OidcFlow {
  readonly #key = newSecret();

  constructor(private readonly deps: OidcFlowDeps) {}

  async start({ request, target: { searchParams } }: HttpCall): Promise<FlowStep> {
    const { site, provider } = this.deps;
    const returnTo = ownAddress(searchParams.get('return') ?? '', `${site.url}/`);
    if (returnTo === null) return err(foreignReturn);
    const secrets = { state: newSecret(), nonce: newSecret(), verifier: randomPKCECodeVerifier() };
    const url = await provider.signInUrl(secrets, searchParams.has('afresh'));
    if (!url.ok) return this.#fail(returnTo, 'providerDown', url.error.text);
    const pending: PendingSignIn = {
      ...secrets,
      returnTo,
      until: Date.now() + flowLasts,
      earlier: [...site.cookies(request)],
    };
    return ok({
      to: url.value.href,
      cookies: [site.cookie(encrypt(JSON.stringify(pending), this.#key), flowLasts, 'oidc', 'Lax')],
    });
  }

  async finish({ request, target }: HttpCall): Promise<FlowStep> {
    const { site, provider, browsers, sessions } = this.deps;
    const pending = this.#pendingIn(request);
    const returnTo = pending?.returnTo ?? `${site.url}/`;
    const fail = (why: string) => this.#fail(returnTo, 'providerRefused', why);
    if (!pending) return fail('It was started in another browser, before a restart, or more than 15 minutes ago.');
    const issued = await provider.redeem(target.search, pending);
    if (!issued.ok) return fail(issued.error.text);
    const identified = await provider.identify(issued.value, null);
    if (!identified.ok) return fail(identified.error.text);
    const { tokens } = issued.value;
    const grant = { by: 'oidc', name: identified.value.person.name, subject: tokens.subject } as const;
    const cookie = await browsers.start(request, grant, sessions.begin(identified.value, tokens));
    await browsers.end(pending.earlier);
    return ok({ to: returnTo, cookies: [cookie, site.cookie('', 0, 'oidc'), site.cookie('', 0, 'oidc-failure')] });
  }

  /** Why this browser's latest attempt has failed, if it has. */
  failureOf(request: IncomingMessage): FlowFailure | undefined {
    return failures.find((one) => this.deps.site.cookies(request, 'oidc-failure').includes(one));
  }

  #pendingIn(request: IncomingMessage): PendingSignIn | undefined {
    return this.deps.site
      .cookies(request, 'oidc')
      .flatMap((cookie) => parseJson(decrypt(cookie, this.#key) ?? '', pendingSchema) ?? [])
      .find(({ until }) => Date.now() < until);
  }

  #fail(returnTo: string, failure: FlowFailure, why: string): FlowStep {
    const { site, terminal } = this.deps;
    terminal.warn(`A sign-in with OpenID Connect failed. ${why}`, { event: 'refusal' });
    return ok({ to: returnTo, cookies: [site.cookie(failure, failureLasts, 'oidc-failure')] });
  }
}

/** `null` unless it is the console's document, of any cluster. One that is too long loses its page's settings. */
function ownAddress(text: string, home: string): string | null {
  const href = URL.canParse(text, home) ? new URL(text, home).href : '';
  const document = /^(clusters\/[\w-]+\/)?(index\.html)?($|[?#])/;
  if (!href.startsWith(home) || !document.test(href.slice(home.length))) return null;
  return [href, href.replace(/\?.*/, '')].find(({ length }) => length <= maxReturnLength) ?? home;
}
