import type { IncomingMessage } from 'node:http';
import type { Person } from '#domain/session/access/roles.ts';
import type { SignInMethod, TypedProof } from '#domain/session/access/sign-in.ts';
import { ok, type Result } from '#lib/result.ts';
import type { Place } from '#service/http/place.ts';
import { rightsKey } from './holder.ts';

/** Why a request is not served. */
export interface HttpRefusal {
  readonly status: number;
  readonly text: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Who is refused, for the log. */
  readonly person?: string;
  /** A session that is let in again once the cause is gone, unless it is ended. */
  readonly session?: { readonly name: string; readonly signOut: () => Promise<string> };
}

/** Who sent a request. */
export interface Admission {
  readonly person: Person;
  /** The same for all pages that end together, such as those of one browser. Secret. */
  readonly session: string;
  /** Whether the session still exists, with the same rights. */
  readonly isStillValid: () => Promise<boolean>;
  /** Valid for a few minutes only, after which the page must be admitted again. Nothing that lasts may depend on it. */
  readonly isBrief?: boolean;
  /** Ends the session, and returns the `Set-Cookie` header that removes it. Absent if the service cannot end it. */
  readonly signOut?: () => Promise<string>;
  /** A `Set-Cookie` header that extends a session which must not expire while it is in use, or encrypts its cookie. */
  readonly renewal?: string;
  /** Call whenever one of the session's pages shows that it is alive. */
  readonly noteContact?: () => void;
}

/** What a browser signs in with. */
export type Proof = { readonly kind: 'code'; readonly code: string } | TypedProof;

/** `null`: the request is not for this way in, and the next one is asked. */
export type Decision<T> = Result<T, HttpRefusal> | null;

/** One way to be let in. The gate has checked the request's host and origin before it asks. */
export interface WayIn {
  /** What the sign-in screen offers for it. */
  readonly methods?: readonly SignInMethod[];
  /** Also asked about requests that no browser sent. Only for a secret that browsers do not add by themselves. */
  readonly admitsPrograms?: boolean;
  readonly admit: (request: IncomingMessage, place: Place) => Promise<Decision<Admission>>;
  /** Exchanges a proof for a `Set-Cookie` header. A `null` value: the browser keeps the cookie that it has. */
  readonly signIn?: (proof: Proof, request: IncomingMessage, place: Place) => Promise<Decision<string | null>>;
}

/** Admits the person that `decide` names, for as long as it names them with the same role and account. */
export async function admitWhile(
  session: string,
  decide: () => Decision<Person> | Promise<Decision<Person>>,
): Promise<Decision<Admission>> {
  const first = await decide();
  if (first?.ok !== true) return first;
  const isStillValid = async () => {
    const now = await decide();
    return now?.ok === true && rightsKey(now.value) === rightsKey(first.value);
  };
  return ok({ person: first.value, session, isStillValid });
}
