import { describe, expect, it } from 'vitest';
import { domainName, serverName } from '#domain/base/ids.ts';
import { isLate } from '#domain/cluster/model/presence.ts';
import { commandSession } from '#testing/command-session.ts';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { createCommands } from './create-commands.ts';

const preferred = serverName('n2');
const command = { kind: 'metaStepDown', domain: domainName(''), preferred } as const;

describe('a request that rests on a server', () => {
  it('is not sent if that server has died too recently to be missed', async () => {
    const { cluster, plan, run, changes } = await commandSession(createCommands);
    const confirmed = await plan(command);
    nodeOf(cluster, preferred).up = false;
    expect(await run(confirmed)).toMatchObject({ value: { kind: 'aborted', reason: 'preferredUnfit' } });
    expect(changes).toEqual([]);
  });

  it('keeps its plan while that server is late, and is sent once it has responded', async () => {
    const { cluster, clock, model, plan, run, changes } = await commandSession(createCommands);
    // Just past a poll of the meta group, in which a scripted leader would call the server lost at once.
    await clock.advance(2100);
    const confirmed = await plan(command);
    nodeOf(cluster, preferred).up = false;
    while (!isLate(model().servers.get(preferred)!.presence)) await clock.advance(100);
    expect(await plan(command)).toEqual({ ...confirmed, madeAt: clock.now() });
    clock.after(500, () => {
      expect(changes).toEqual([]);
      nodeOf(cluster, preferred).up = true;
    });
    expect(await run(confirmed)).toMatchObject({ value: { kind: 'verified' } });
    expect(changes).toHaveLength(1);
  });
});
