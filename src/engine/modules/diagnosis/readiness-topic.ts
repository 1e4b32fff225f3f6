import { Survey } from '#collect/rounds/survey.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { anonymousListeners, hasOtherSignIn, type AnonymousAttempt } from '#domain/cluster/diagnosis/report/flaws.ts';
import { assessReadiness, type Readiness, type ReadinessInput } from '#domain/cluster/diagnosis/report/readiness.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { anonymousCheckClientName } from '#domain/cluster/model/client-list.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import { atMostOne, type TopicRows } from '#engine/session/engine-view.ts';
import { isFramedTenant, type ModuleContext } from '#engine/session/module.ts';

/** The slow rules run less often than this anyway (ms). */
const period: DurationMs = 2000;
/** Each refused attempt is a line in a server's log. */
const attemptPeriod: DurationMs = 300_000;

/** Assesses only while it is read. `inputOf` gives `null` before the first model. */
export function readinessTopic(inputOf: () => ReadinessInput | null) {
  let latest: Readiness | null = null;
  return ({ now }: ClusterModel): TopicRows<Readiness> | null => {
    const input = latest !== null && Math.abs(now - latest.asOf) < period ? null : inputOf();
    if (input !== null) latest = assessReadiness(input);
    return latest && atMostOne(latest);
  };
}

/** Servers do not report every way in which they admit anonymous clients, so Conclave tries it, and hangs up. */
export function anonymousAttempts(
  context: ModuleContext,
): (sources: RuleSources, isReady: boolean) => AnonymousAttempt | null {
  const { engine, request, clock, identity, onError } = context;
  const poll = async (): Promise<AnonymousAttempt> => {
    const options = {
      urls: request.urls,
      credentials: { kind: 'anonymous' },
      inboxPrefix: null,
      clientName: anonymousCheckClientName,
    } as const;
    const dialled = await engine.connectTransport(options, clock, new AbortController().signal);
    if (!dialled.ok) return dialled.error.code === 'wrongPassword' ? 'refused' : 'unclear';
    dialled.value.close();
    return 'accepted';
  };
  const survey = new Survey({ period: attemptPeriod, poll, onError });
  return ({ model, varz }, isReady) => {
    if (varz === null && !isReady) return null;
    const replies = varz?.value ?? [];
    const hasOnlyPorts = levelOf(identity()) === 'monitoring' && request.readOnly === true;
    if (isFramedTenant(context) || hasOnlyPorts || anonymousListeners(replies).length > 0) return 'unclear';
    const attempt =
      request.credentials.kind === 'anonymous' ? 'accepted' : survey.read(model.now, model.link === 'live')?.value;
    return attempt === 'accepted' && hasOtherSignIn(replies) ? 'unclear' : (attempt ?? null);
  };
}
