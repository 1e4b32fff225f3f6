import { afterAll, beforeAll, expect, it } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { backupCommands } from '#domain/backups/commands.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { startConfigTestbed, type ConfigTestbed } from './asset-config/cluster.ts';
import { hostileNames } from './asset-config/hostile-texts.ts';
import { NatsCli } from './asset-config/nats-cli.ts';
import { natsCliCommand } from './cli-commands.ts';

const domain = domainName('');

describeLines()('planned commands in the words of the tool on %s', (line) => {
  let world: ConfigTestbed;
  let cli: NatsCli;

  beforeAll(async () => {
    world = await startConfigTestbed(line);
    cli = new NatsCli(world.cluster);
  });
  afterAll(async () => {
    cli.dispose();
    await world.cluster.dispose();
  });

  const stateOf = async (name: string) => {
    const { reply, error } = await world.api('APP', `STREAM.INFO.${name}`);
    return error ?? reply['state'];
  };

  it.each(hostileNames)('for the stream and consumer %j', async (name) => {
    const stream = streamKey(domain, accountId('APP'), streamName(name));
    const consumer = consumerKey(stream, consumerName(name));
    const run = (command: Command) => cli.run(natsCliCommand(name, command));

    await world.make('APP', 'STREAM', name, { name, subjects: ['hostile.>'], num_replicas: 3 });
    try {
      const config = { stream_name: name, config: { durable_name: name, name, ack_policy: 'explicit' } };
      await world.make('APP', 'CONSUMER', `${name}.${name}`, config);
      await cli.run('nats publish hostile.x any --count=4');
      // Publish acknowledgements are not valid JSON if the stream's name contains a control character.
      const isFull = async () => ((await stateOf(name)) as { readonly messages?: number }).messages === 4;
      await waitFor(isFull, { what: 'four messages' });

      await run({ kind: 'streamStepDown', stream, preferred: null });
      await run({ kind: 'messageDelete', stream, sequence: 2, erase: true });
      await run({ kind: 'streamPurge', stream, filter: 'hostile.x', upToSequence: null, keep: 1 });
      expect(await stateOf(name)).toMatchObject({ messages: 1, last_seq: 4 });
      await run({ kind: 'streamScale', stream, replicas: 1 });
      await cli.run(backupCommands({ name: streamName(name), domain }).backup);
      await run({ kind: 'consumerDelete', consumer });
      await run({ kind: 'streamDelete', stream });
      expect(await stateOf(name)).toMatchObject({ code: 10059 });
    } finally {
      await world.remove('APP', 'STREAM', name);
    }
  });
});
