import { Serial } from '#lib/serial.ts';
import type { Asked, Issued, ProviderTokens } from './provider.ts';

interface OfPerson {
  /** `null`: none has been issued since the service started, or since the provider last refused them. */
  newest: ProviderTokens | null;
  /** A session from before the provider's last refusal has ended, and no later sign-in may revive it. */
  refusedAt: number;
  /** A provider takes a second use of a refresh token for theft. */
  readonly turns: Serial;
}

/**
 * For a provider that keeps only the newest refresh token of each person: all their sessions use that one. The stored
 * tokens of a session open only with its browser's cookie, so the others can learn of them only here, in memory.
 */
export class SharedTokens {
  readonly #people = new Map<string, OfPerson>();

  signedIn(tokens: ProviderTokens): void {
    this.#of(tokens).newest = tokens;
  }

  refresh(
    session: { readonly tokens: ProviderTokens; readonly startedAt: number },
    ask: (tokens: ProviderTokens) => Asked<Issued>,
  ): Asked<Issued> {
    const person = this.#of(session.tokens);
    const refreshNewest = async (): Asked<Issued> => {
      if (session.startedAt <= person.refusedAt) return ask(session.tokens);
      const { newest } = person;
      const issued = await ask(newest ?? session.tokens);
      // A sign-in has replaced the token meanwhile.
      if (person.newest !== newest) return refreshNewest();
      if (issued.ok) person.newest = issued.value.tokens;
      else if (issued.error.isDenial && newest !== null) [person.newest, person.refusedAt] = [null, Date.now()];
      return issued;
    };
    return person.turns.run(refreshNewest);
  }

  #of({ subject }: ProviderTokens): OfPerson {
    const person = this.#people.getOrInsertComputed(subject, () => ({
      newest: null,
      refusedAt: 0,
      turns: new Serial(),
    }));
    return person;
  }
}
