/** What a kill loses by itself, whatever Conclave does. Each reason is as narrow as the servers' guarantees. */
import type { Wish } from './case';
import type { Evidence, Reading } from './evidence';
import type { FoundLoss } from './losses';

export function reasonOfKill({ kill, case: scene, before, after }: Evidence, loss: FoundLoss): string | null {
  if (kill === null) return null;
  const wasOnlyThere = (consumer: string | null) =>
    [before, after].some((reading) => {
      const holders = holdersOf(reading, consumer);
      return holders.length > 0 && holders.every((server) => kill.servers.includes(server));
    });
  if (scene.storage === 'memory' && wasOnlyThere(null)) return 'only in memory';
  const isOnKilled = kill.servers.some((server) => server === loss.server);
  // While it catches up, such a replica discards what the consumers that it knows do not want.
  const mayNotKnow = scene.retention === 'interest' && (scene.storage === 'memory' || widensInterest(scene.wish));
  if (loss.kind === 'replica' && isOnKilled && mayNotKnow)
    return 'a restarted replica of an interest stream did not know its consumers';
  if (loss.consumer === null) return null;
  const reader = scene.readers.find(({ name }) => name === loss.consumer);
  const isInMemory = scene.storage === 'memory' || reader?.settings['mem_storage'] === true;
  const killedCopies = holdersOf(before, loss.consumer).filter((server) => kill.servers.includes(server));
  if (isInMemory && isOnKilled && killedCopies.length > 1) return 'in memory on a majority of its servers';
  if (!wasOnlyThere(loss.consumer)) return null;
  if (isInMemory) return 'only in memory';
  if (kill.backAt === null) return 'only on a server that is gone';
  // A consumer with one replica confirms an acknowledgement first, and writes its state a moment later.
  return loss.kind === 'recentAcks' ? 'acknowledgements not yet on disk' : null;
}

function widensInterest(wish: Wish): boolean {
  return wish.kind === 'consumerCreate' || (wish.kind === 'consumerUpdate' && wish.setting.startsWith('filter'));
}

export function holdersOf({ replicas }: Reading, consumer: string | null): readonly string[] {
  return replicas
    .filter(({ consumers }) => consumer === null || consumers.some(({ name }) => name === consumer))
    .map(({ server }) => server);
}
