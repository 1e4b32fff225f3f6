import * as v from 'valibot';
import { searchChoice } from '#state/use-page-search.ts';
import { createSteps, plainSteps } from './steps.tsx';

/**
 * Names can be 255 bytes long, and account names longer.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L363
 */
const name = v.fallback(v.pipe(v.string(), v.maxLength(1_000)), '');

/** Search parameters of the new-stream wizard: account and domain, current step, and the stream being duplicated. */
export const createSearch = v.object({
  account: name,
  domain: name,
  step: searchChoice(createSteps),
  from: name,
  fromAccount: name,
  fromDomain: name,
});

export const createStep = v.object({ domain: name, step: searchChoice(createSteps) });
export const editStep = v.object({ domain: name, step: searchChoice(plainSteps) });
export const bucketSearch = v.object({ account: name, domain: name, step: searchChoice(plainSteps) });
