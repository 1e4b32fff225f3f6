import { expect, it } from 'vitest';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import { accountOf } from './account-of.ts';
import type { Command } from './command.ts';

const app = accountId('APP');
const hub = domainName('');
const orders = streamKey(hub, app, streamName('ORDERS'));

it('returns the account of a stream or consumer command, and none for other commands', () => {
  const commands: readonly Command[] = [
    { kind: 'streamDelete', stream: orders },
    { kind: 'streamCreate', account: app, domain: hub, config: '{}' },
    { kind: 'consumerDelete', consumer: consumerKey(orders, consumerName('NEW')) },
  ];
  expect(commands.map(accountOf)).toEqual([app, app, app]);
  const others: readonly Command[] = [
    { kind: 'serverReload', server: serverName('n1') },
    { kind: 'serverEvacuate', domain: hub, server: serverName('n1') },
  ];
  expect(others.map(accountOf)).toEqual([null, null]);
});
