import { oidcPaths } from '#domain/session/access/sign-in.ts';
import { err } from '#lib/result.ts';
import type { WayIn } from '#service/access/admission.ts';
import type { BrowserSessions, PersonOf } from '#service/access/browser-sessions.ts';
import { providerRefusals } from '#service/access/refusals.ts';
import { personByRoles } from '#service/access/roles-file.ts';
import type { Site } from '#service/access/site.ts';
import type { Terminal } from '#service/terminal.ts';
import { OidcFlow } from './oidc-flow.ts';
import type { OidcSetup } from './oidc-setup.ts';
import { IdentityProvider } from './provider.ts';
import { ProviderSessions } from './provider-sessions.ts';

/** Lets in a browser whose person the identity provider has signed in, for as long as it confirms that. */
export function openOidc(
  setup: OidcSetup,
  site: Site,
  browsers: BrowserSessions,
  terminal: Terminal,
): { readonly way: WayIn; readonly flow: OidcFlow } {
  const provider = new IdentityProvider(setup, site.url + oidcPaths.callback);
  const sessions = new ProviderSessions(`${setup.issuer.href} ${setup.clientId}`, provider, browsers.tokens, terminal);
  const flow = new OidcFlow({ site, provider, browsers, sessions, terminal });
  void provider.check().then((checked) => {
    if (checked.ok) return;
    const next = 'Check --oidc-issuer and --oidc-ca. Each sign-in tries again, and the other ways in work.';
    terminal.explain(
      { problem: `The identity provider cannot be used. ${checked.error.text}`, next },
      { event: 'sign-in' },
    );
  });
  const admit: WayIn['admit'] = async (request, place) => {
    const personOf: PersonOf = async ({ by, name }, cookie) => {
      if (by !== 'oidc') return null;
      const named = await sessions.personOf(cookie);
      return named.ok
        ? personByRoles(named.value, setup.roles, place)
        : err({ ...providerRefusals[named.error], person: name });
    };
    const decision = await browsers.admit(request, personOf, (cookie) => sessions.revoke(cookie));
    const failure = flow.failureOf(request);
    return decision?.ok === true || failure === undefined ? decision : err(providerRefusals[failure]);
  };
  return { way: { methods: ['oidc'], admit }, flow };
}
