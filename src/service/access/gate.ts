import type { IncomingMessage } from 'node:http';
import { may, type Operation } from '#contract/contract.ts';
import type { SignInMethod } from '#domain/session/access/sign-in.ts';
import { err, type Result } from '#lib/result.ts';
import type { HttpCall, Place } from '#service/http/place.ts';
import type { AccessLog } from '#service/log/access-log.ts';
import type { ServedCluster, ServedClusters } from '#service/served-cluster.ts';
import type { Admission, Decision, HttpRefusal, Proof, WayIn } from './admission.ts';
import { notSignedIn } from './refusals.ts';
import { bearerOf, isSame } from './secrets.ts';
import type { Site } from './site.ts';

const foreignOrigin: HttpRefusal = { status: 403, text: 'Only the pages of this service may use it.' };
const unknownProgram: HttpRefusal = {
  status: 403,
  text: `${foreignOrigin.text} A program needs a token of --auth-tokens, as "Authorization: Bearer TOKEN".`,
};
const notOffered: HttpRefusal = { status: 403, text: 'This service does not offer this way to sign in.' };

/** Decides who is let in. It checks where a request comes from, and then asks the ways in: the first to decide wins. */
export class Gate {
  constructor(
    readonly site: Site,
    private readonly ways: readonly WayIn[],
    private readonly metricsToken: string | null,
    readonly log: AccessLog,
  ) {}

  get methods(): readonly SignInMethod[] {
    return this.ways.flatMap(({ methods = [] }) => methods);
  }

  /** Says who sent the request. */
  async admit(request: IncomingMessage, place: Place): Promise<Result<Admission, HttpRefusal>> {
    const decision = await this.#decide(request, place);
    this.log.decided(request, decision);
    return decision;
  }

  /** The clusters in which the sender may do this, or without an operation has any role. */
  async clustersOf(
    { request, target }: Pick<HttpCall, 'request' | 'target'>,
    clusters: ServedClusters,
    operation?: Operation,
  ): Promise<readonly ServedCluster[]> {
    const decisions = await Promise.all(clusters.map((cluster) => this.#decide(request, { cluster, target })));
    return clusters.filter((_, at) => {
      const decision = decisions[at];
      return decision?.ok === true && (operation === undefined || may(decision.value.person, operation));
    });
  }

  async #decide(request: IncomingMessage, place: Place): Promise<Result<Admission, HttpRefusal>> {
    // People may type the address of the metrics into a browser.
    const isTyped = request.headers['sec-fetch-site'] === 'none' && place.target.pathname === '/metrics';
    const ask = (way: WayIn) => way.admit(request, place);
    if (isTyped || this.site.isFromOwnPage(request)) return (await firstDecision(this.ways, ask)) ?? err(notSignedIn);
    if (isFromBrowser(request)) return err(foreignOrigin);
    const ways = this.ways.filter(({ admitsPrograms }) => admitsPrograms);
    return (await firstDecision(ways, ask)) ?? err(unknownProgram);
  }

  /** Exchanges a proof for a `Set-Cookie` header. `null`: the browser keeps the cookie that it has. */
  async signIn(proof: Proof, request: IncomingMessage, place: Place): Promise<Result<string | null, HttpRefusal>> {
    if (!this.site.isFromOwnPage(request)) return err(foreignOrigin);
    const decision = (await firstDecision(this.ways, (way) => way.signIn?.(proof, request, place))) ?? err(notOffered);
    if (!decision.ok) this.log.decided(request, decision);
    return decision;
  }

  hasMetricsToken(request: IncomingMessage): boolean {
    const bearer = bearerOf(request);
    return bearer !== null && this.metricsToken !== null && isSame(bearer, this.metricsToken);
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
