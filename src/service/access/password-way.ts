import type { BlockList } from 'node:net';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok } from '#lib/result.ts';
import type { Terminal } from '#service/terminal.ts';
import { clientOf } from './addresses.ts';
import type { HttpRefusal, WayIn } from './admission.ts';
import type { BrowserSessions } from './browser-sessions.ts';
import { grantOf, holderOf, type CredentialFile } from './credentials.ts';
import { isPassword } from './password-hash.ts';
import { unreadable } from './refusals.ts';
import { Throttle } from './throttle.ts';

const wrong: HttpRefusal = { status: 401, text: 'The name or the password is wrong.' };

/** Lets in a browser that has sent a name and a password of the file that decides about that name. */
export function passwordWay(
  sessions: BrowserSessions,
  fileFor: (name: string) => CredentialFile,
  proxies: BlockList,
  terminal: Terminal,
): WayIn {
  const throttle = new Throttle();
  return {
    methods: ['password'],
    admit: (request, place) =>
      sessions.admit(request, (grant) => holderOf(grant, 'password', fileFor(grant.name), place)),

    async signIn(proof, request) {
      if (proof.kind !== 'password') return null;
      const name = proof.name.trim().normalize();
      const file = fileFor(name)();
      if (!file.ok) return err(unreadable);

      const credential = file.value.get(name);
      const client = clientOf(request, proxies);
      const checked = await throttle.attempt(client, name, () => isPassword(proof.password, credential?.hash));
      if (!checked.ok) return err(tooMany(checked.error));
      if (!checked.value || credential === undefined) {
        // An unknown name may be a password in the wrong field.
        const person = credential && name;
        terminal.warn(`Wrong password for ${person ?? 'an unknown name'} from ${client}.`, {
          event: 'sign-in',
          person,
          client,
        });
        return err(wrong);
      }
      return ok(await sessions.start(request, grantOf('password', name, credential)));
    },
  };
}

function tooMany(pause: DurationMs): HttpRefusal {
  const seconds = String(Math.ceil(pause / 1000));
  return { status: 429, text: `Too many attempts. Try again in ${seconds} s.`, headers: { 'Retry-After': seconds } };
}
