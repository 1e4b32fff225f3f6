import { describe, expect, it } from 'vitest';
import { hostileNames } from '#testing/asset-config/hostile-texts.ts';
import { natsCliCommand, parseCliArguments, shellArguments } from '#testing/cli-commands.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { Command } from '#domain/actions/commands/command.ts';

const domain = domainName('');

/** Each command that takes names, with the names that the CLI must receive. */
function commandsOf(name: string): readonly (readonly [Command, readonly string[]])[] {
  const stream = streamKey(domain, accountId('APP'), streamName(name));
  const consumer = consumerKey(stream, consumerName(name));
  const server = serverName(name);
  const givenUp = { streams: 0, accounts: [] };
  return [
    [{ kind: 'streamStepDown', stream, preferred: server }, [name]],
    [{ kind: 'streamPeerRemove', stream, server }, [name, name]],
    [{ kind: 'streamScale', stream, replicas: 3 }, [name]],
    [{ kind: 'streamDelete', stream }, [name]],
    [{ kind: 'streamPurge', stream, filter: name, upToSequence: null, keep: 5 }, [name]],
    [{ kind: 'messageDelete', stream, sequence: 7, erase: true }, [name, '7']],
    [{ kind: 'consumerDelete', consumer }, [name, name]],
    [{ kind: 'consumerPause', consumer, until: serverMs(0) }, [name, name, '1970-01-01 00:00:00']],
    [{ kind: 'consumerReset', consumer, sequence: 5 }, [name, name]],
    [{ kind: 'consumerUnpin', consumer, group: name }, [name, name, name]],
    [{ kind: 'streamMove', stream, from: server }, [name, name]],
    [{ kind: 'streamCancelMove', stream }, [name]],
    [{ kind: 'serverEvacuate', domain, server }, [name]],
    [{ kind: 'serverRemove', domain, target: { kind: 'server', name: server }, givenUp }, [name]],
    [{ kind: 'metaStepDown', domain, preferred: server }, []],
    [{ kind: 'metaStepDown', domain, preferred: null, within: { kind: 'tag', tag: name } }, []],
    [{ kind: 'messageDelete', stream, sequence: 7, erase: false }, [`$JS.API.STREAM.MSG.DELETE.${name}`]],
  ];
}

describe('a nats CLI command passes its names intact and runs nothing else', () => {
  it.each(hostileNames)('%j', (name) => {
    const cases = commandsOf(name);
    const texts = cases.map(([command]) => natsCliCommand(name, command));
    // When pasted, a control character acts on the terminal before the shell reads it.
    for (const text of texts) expect(text).not.toMatch(/\p{Cc}/u);
    for (const shell of ['sh', 'bash'] as const)
      expect(shellArguments(texts, shell).map((words) => parseCliArguments(words).names)).toEqual(
        cases.map(([, names]): unknown => expect.arrayContaining([...names])),
      );
  });

  it('includes the domain, without which it could target a same-named stream in another domain', () => {
    const stream = streamKey(domainName('hub'), accountId('APP'), streamName('S'));
    const consumer = consumerKey(stream, consumerName('C'));
    expect(natsCliCommand('S', { kind: 'streamDelete', stream })).toBe('nats --js-domain=hub stream rm S --force');
    expect(natsCliCommand('S', { kind: 'consumerDelete', consumer })).toBe(
      'nats --js-domain=hub consumer rm S C --force',
    );
    expect(natsCliCommand('S', { kind: 'messageDelete', stream, sequence: 7, erase: false })).toContain(
      `nats request '$JS.hub.API.STREAM.MSG.DELETE.S' `,
    );
  });

  it('is empty when a name cannot be passed as an argument', () => {
    for (const [command] of commandsOf('a\0b')) expect(natsCliCommand('a\0b', command)).toBe('');
  });
});
