import { expect, it } from 'vitest';
import { aCluster, live } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, streamName } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { existingStreams } from './existing.ts';

const hub = domainName('');
const cluster = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('ORDERS', ['n1', 'n2', 'n3'], { config: true })
  .withStream('UNREAD', ['n1'], { config: false })
  .withStream('FOREIGN', ['n1'], { account: 'OTHER', config: true });
const model = modelOf([live(), ...cluster.poll(0)], 200);
const streamsOf = (account: string, domain = hub, change: Partial<NonNullable<StreamModel['config']>> = {}) => {
  const streams = new Map(
    [...model.streams].map(([key, stream]) => [
      key,
      stream.config === null ? stream : { ...stream, config: { ...stream.config, ...change } },
    ]),
  );
  return existingStreams({ ...model, streams }, { account: accountId(account), domain });
};

it('lists the streams in the account and domain whose configuration was read', () => {
  expect(streamsOf('APP').map(({ name }) => name)).toEqual(['ORDERS']);
  expect(streamsOf('OTHER').map(({ name }) => name)).toEqual(['FOREIGN']);
  expect(streamsOf('APP', domainName('edge'))).toEqual([]);
});

it('reads them as the wizard does, with unlimited values and upstreams', () => {
  const [plain] = streamsOf('APP');
  expect(plain?.config).toMatchObject({ name: 'ORDERS', replicas: 3, maxBytes: 'unlimited', mirror: null });
  const [fed] = streamsOf('APP', hub, {
    ...{
      maxBytes: 4096,
      maxMessages: 7,
      maxMessageSize: 9,
      subjects: ['a.>'],
      mirrorOf: streamName('M'),
      sourcesOf: [streamName('S')],
    },
  });
  expect(fed?.config).toMatchObject({
    ...{ maxBytes: 4096, maxMsgs: 7, maxMsgSize: 9, subjects: ['a.>'] },
    ...{ mirror: { name: 'M' }, sources: [{ name: 'S' }] },
  });
});
