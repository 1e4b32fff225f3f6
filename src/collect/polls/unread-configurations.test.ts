import { describe, expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { UnreadConfigurations } from './unread-configurations.ts';

function unread() {
  const clock = fakeClock();
  const asked: string[] = [];
  const configurations = new UnreadConfigurations(
    clock,
    (account) => Promise.resolve(asked.push(account)),
    (error) => {
      throw error;
    },
  );
  return { clock, asked, configurations };
}

const streamOf = (account: string, name: string) => ({
  key: streamKey(domainName(''), accountId(account), streamName(name)),
  account: accountId(account),
});
const [app, orders] = [streamOf('APP', 'EVENTS'), streamOf('ORDERS', 'ORDERS')];

describe('configurations that have not been reported yet', () => {
  it('are not requested before the first regular poll of all configurations', () => {
    const { asked, configurations } = unread();
    configurations.seen([app]);
    expect(asked).toEqual([]);
  });

  it('are requested immediately, batched across accounts, at most every 2 s', async () => {
    const { clock, asked, configurations } = unread();
    configurations.asked();
    configurations.seen([app]);
    expect(asked).toEqual(['APP']);
    configurations.seen([app, orders]);
    await clock.advance(1990);
    expect(asked).toEqual(['APP']);
    await clock.advance(10);
    expect(asked).toEqual(['APP', 'APP', 'ORDERS']);
  });

  it('are left to the regular poll after three attempts, and requested again after that poll', async () => {
    const { clock, asked, configurations } = unread();
    configurations.asked();
    for (let second = 0; second < 20; second += 1) {
      configurations.seen([app]);
      await clock.advance(1000);
    }
    expect(asked).toEqual(['APP', 'APP', 'APP']);
    configurations.asked();
    configurations.seen([app]);
    expect(asked).toHaveLength(4);
  });

  it('are requested for a new stream regardless of earlier attempts', async () => {
    const { clock, asked, configurations } = unread();
    configurations.asked();
    for (let second = 0; second < 20; second += 1) {
      configurations.seen([app]);
      await clock.advance(1000);
    }
    const before = asked.length;
    const streams = [app];
    for (let number = 0; number < 5; number += 1) {
      streams.push(streamOf('APP', `LATER_${String(number)}`));
      configurations.seen(streams);
      await clock.advance(2000);
    }
    expect(asked.slice(before)).toEqual(['APP', 'APP', 'APP', 'APP', 'APP']);
  });

  it('are not requested after stopping', async () => {
    const { clock, asked, configurations } = unread();
    configurations.asked();
    configurations.seen([app]);
    configurations.seen([orders]);
    configurations.stop();
    await clock.advance(5000);
    expect(asked).toEqual(['APP']);
  });
});
