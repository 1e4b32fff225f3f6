import type { IncomingMessage } from 'node:http';
import { may } from '../../contract/contract';
import type { SignInMethod } from '../../domain/session/access/sign-in';
import { err, type Result } from '../../lib/result';
import type { Place } from '../http/place';
import type { Admission, Decision, HttpRefusal, Proof, WayIn } from './admission';
import { bearerOf, isSame } from './secrets';
import type { Site } from './site';

const foreignOrigin: HttpRefusal = { status: 403, text: 'Only the pages of this service may use it.' };
const unknownProgram: HttpRefusal = {
  status: 403,
  text: `${foreignOrigin.text} A program needs a token of --auth-tokens, as "Authorization: Bearer TOKEN".`,
};
const notSignedIn: HttpRefusal = { status: 401, text: 'This browser is not signed in.' };
const notOffered: HttpRefusal = { status: 403, text: 'This service does not offer this way to sign in.' };
const noMetricsToken: HttpRefusal = {
  status: 401,
  text: 'Send the token of --metrics-token-file as "Authorization: Bearer TOKEN", or use a signed-in browser.',
};

/** Decides who is let in. It checks where a request comes from, and then asks the ways in: the first to decide wins. */
export class Gate {
  constructor(
    readonly site: Site,
    private readonly ways: readonly WayIn[],
    private readonly metricsToken: string | null,
  ) {}

  get methods(): readonly SignInMethod[] {
    return this.ways.flatMap(({ methods = [] }) => methods);
  }

  /** Says who sent the request. */
  async admit(request: IncomingMessage, place: Place): Promise<Result<Admission, HttpRefusal>> {
    const ask = (way: WayIn) => way.admit(request, place);
    if (this.site.isFromOwnPage(request)) return (await firstDecision(this.ways, ask)) ?? err(notSignedIn);
    if (isFromBrowser(request)) return err(foreignOrigin);
    const ways = this.ways.filter(({ admitsPrograms }) => admitsPrograms);
    return (await firstDecision(ways, ask)) ?? err(unknownProgram);
  }

  /** Exchanges a proof for a `Set-Cookie` header. `null`: the browser keeps the cookie that it has. */
  async signIn(proof: Proof, request: IncomingMessage, place: Place): Promise<Result<string | null, HttpRefusal>> {
    if (!this.site.isFromOwnPage(request)) return err(foreignOrigin);
    return (await firstDecision(this.ways, (way) => way.signIn?.(proof, request, place))) ?? err(notOffered);
  }

  hasMetricsToken(request: IncomingMessage): boolean {
    const bearer = bearerOf(request);
    return bearer !== null && this.metricsToken !== null && isSame(bearer, this.metricsToken);
  }

  /** Without their token, metrics are for people, who may type their address into a browser. */
  async checkMetrics(request: IncomingMessage, place: Place): Promise<HttpRefusal | null> {
    const admitted =
      request.headers['sec-fetch-site'] === 'none'
        ? await firstDecision(this.ways, (way) => way.admit(request, place))
        : await this.admit(request, place);
    return admitted?.ok === true && may(admitted.value.person, 'metrics') ? null : noMetricsToken;
  }
}

async function firstDecision<T>(
  ways: readonly WayIn[],
  ask: (way: WayIn) => Promise<Decision<T>> | undefined,
): Promise<Decision<T>> {
  for (const way of ways) {
    const decision = await ask(way);
    if (decision) return decision;
  }
  return null;
}

function isFromBrowser({ headers }: IncomingMessage): boolean {
  return headers.origin !== undefined || headers['sec-fetch-site'] !== undefined;
}
