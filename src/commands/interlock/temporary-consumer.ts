import type { StreamAddress } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { apiSubject, JetStreamClient, type ReplyDecoder, type Queried } from '#collect/jetstream/client.ts';
import { failureOf } from '#collect/jetstream/errors.ts';
import { invariant } from '#lib/invariant.ts';
import { err } from '#lib/result.ts';
import type { Pulled, PullRequest } from '#transport/account-client.ts';
import { subject } from '#transport/subject.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { senderOf } from './interlock.ts';

const deadline: DurationMs = 5000;

/** A consumer of Conclave's own. It takes no message from an application and deletes itself, so it needs no confirmation. */
export function temporaryConsumer(deps: PipelineDeps, place: StreamAddress, name: string) {
  invariant(isReader(name), 'a temporary consumer has one of the names that are kept for them');
  const sender = senderOf(deps);
  const tokens = (...verb: readonly string[]) => ['CONSUMER', ...verb, place.name, name];
  const pullSubject = () => apiSubject(deps.apiPrefix(place.account, place.domain), tokens('MSG', 'NEXT'));
  return {
    pullSubject,
    create<Value>(config: JsonObject, decoder: ReplyDecoder<Value>) {
      const body = jsonText({ stream_name: place.name, config: { name, ...config } });
      return new JetStreamClient(sender.channel(place)).request(tokens('CREATE'), body, decoder, deadline);
    },
    delete: () => sender.request(place, tokens('DELETE'), '', deadline),
    async pull(request: Omit<PullRequest, 'subject'>, signal: AbortSignal): Queried<Pulled> {
      const to = pullSubject();
      if (!to.ok) return to;
      const transport = deps.senders.reaching(place.account);
      const pulled = await sender.pull(transport, deps.clock, { ...request, subject: subject(...to.value) }, signal);
      return pulled.ok ? pulled : err(failureOf(pulled.error));
    },
  };
}
