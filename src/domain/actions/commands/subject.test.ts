import { describe, expect, it } from 'vitest';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import type { Command } from './command.ts';
import { subjectOf } from './subject.ts';

const [account, domain, server] = [accountId('APP'), domainName('hub'), serverName('n1')];
const stream = streamKey(domain, account, streamName('ORDERS'));

describe('the subject of a command', () => {
  it.each<[Command, string | null, string[]]>([
    [{ kind: 'metaStepDown', domain, preferred: server }, null, ['hub']],
    [{ kind: 'serverEvacuate', domain, server }, null, ['n1']],
    [
      { kind: 'serverRemove', domain, target: { kind: 'server', name: server }, givenUp: { streams: 0, accounts: [] } },
      null,
      ['n1'],
    ],
    [{ kind: 'clientClose', server, cid: 1200 }, null, ['n1', '#1200']],
    [{ kind: 'streamCreate', account, domain, config: '{"name":"NEW"}' }, 'APP', ['NEW']],
    [{ kind: 'streamPeerRemove', stream, server }, 'APP', ['ORDERS']],
    [{ kind: 'consumerCreate', stream, config: '{"durable_name":"new"}' }, 'APP', ['ORDERS', 'new']],
    [{ kind: 'consumerDelete', consumer: consumerKey(stream, consumerName('old')) }, 'APP', ['ORDERS', 'old']],
  ])('%j', (command, inAccount, names) => {
    expect(subjectOf(command)).toEqual({ account: inAccount, names });
  });
});
