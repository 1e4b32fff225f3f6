import * as v from 'valibot';
import type { AccountStreams, StreamConsumers } from '#domain/account/account.ts';
import type { ConsumerInfoResult } from '#domain/account/consumer.ts';
import type { StreamConfigResult } from '#domain/account/queries.ts';
import type { Limits } from '#domain/config/stream/context.ts';
import { ofAccount } from '#contract/access.ts';
import { account, consumer, domain, stream } from '#contract/arguments/fields.ts';
import { operation, typed } from '#contract/declare.ts';

const wizards = ofAccount('operator', 'stream-create', 'stream-edit');

export const configurationsContract = {
  'query:streamConfig': operation({
    access: wizards,
    args: v.object({ stream }),
    value: typed<StreamConfigResult>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  'query:streamConsumers': operation({
    access: wizards,
    args: v.object({ stream }),
    value: typed<StreamConsumers>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  'query:accountStreams': operation({
    access: wizards,
    args: v.object({ account, domain }),
    value: typed<AccountStreams>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  'query:accountLimits': operation({
    access: wizards,
    args: v.object({ account, domain }),
    value: typed<Limits>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  /** Fails as `refused` with code 10014 for a missing consumer, or 10059 for a missing stream. */
  'query:consumerDetail': operation({
    access: ofAccount('viewer', 'read'),
    args: v.object({ consumer }),
    value: typed<ConsumerInfoResult>(),
    audit: 'readsOnly',
    isShared: true,
  }),
};
