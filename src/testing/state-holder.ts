/** A process that opens a state folder when told to, for tests that need several or that kill one. */
import { once } from 'node:events';
import { serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { openStateFolder } from '#service/state/state-folder.ts';

const [path = '', task] = process.argv.slice(2);
const say = (what: unknown) => process.stdout.write(`${JSON.stringify(what)}\n`);

// Permissions do not stop root.
if (task === 'unprivileged' && process.getuid?.() === 0) process.setuid?.(65_534);
say('ready');
await once(process.stdin, 'data');
process.stdin.on('end', () => process.exit());
const opened = await openStateFolder(path, () => undefined);
if (opened.ok) opened.value.announce('http://127.0.0.1:7000');
say(opened.ok ? 'open' : opened.error.problem);

if (opened.ok && task === 'audit') {
  for (let index = 0; ; index += 1) {
    const id = String(index).padStart(6, '0');
    await opened.value.stores.audit.put('~A', {
      id,
      at: localMs(Date.now()),
      actor: { user: 'admin', account: '$SYS' },
      command: { kind: 'serverReload', server: serverName('n1') },
      request: null,
      before: { leader: null, members: [] },
      end: null,
    });
    say(id);
  }
}
