import * as v from 'valibot';
import { serverName, type ServerName } from '#domain/base/ids.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import type { TriageList } from '#domain/cluster/diagnosis/triage.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService, isNotResponding } from '#domain/cluster/model/presence.ts';
import { Serial } from '#lib/serial.ts';
import type { ModelHost } from '#engine/session/model-host.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import type { ClusterDocuments } from '#engine/storage/document-store.ts';
import type { TriageBook } from './triage-book.ts';

export interface RememberedServersDeps extends Pick<ModuleContext, 'documents' | 'onError'> {
  readonly host: Pick<ModelHost, 'expectServers' | 'forgetServer'>;
}

const kind = { name: 'servers', version: 1 };
const namesSchema = v.fallback(v.array(v.pipe(v.string(), v.transform(serverName))), []);

/**
 * Remembers the servers without JetStream. No meta group lists them, so one that has vanished would be forgotten at the
 * next start. Any vanished server outside a meta group stays until somebody accepts its incident.
 */
export class RememberedServers {
  readonly #deps: RememberedServersDeps;
  readonly #triage: Pick<TriageBook, 'decide'>;
  /** `null` until the document is read. */
  #names: Set<ServerName> | null = null;
  /** Changes are made one after another, each to what is stored, because other tabs write the same document. */
  readonly #changes = new Serial();
  #isStarted = false;

  constructor(deps: RememberedServersDeps, triage: Pick<TriageBook, 'decide'>) {
    this.#deps = deps;
    this.#triage = triage;
  }

  /** Call with every model. */
  observe({ servers, metas }: ClusterModel, decisions: TriageList): void {
    const { documents, host, onError } = this.#deps;
    const own = documents();
    if (own === null) return;
    if (!this.#isStarted) this.#recall(own).catch(onError);
    this.#isStarted = true;
    const names = this.#names;
    if (names === null) return;
    for (const server of servers.values()) {
      const { name, presence, jetstream } = server;
      const isAccepted = decisions.get(serverDownId(name))?.kind === 'accepted';
      if (names.has(name) && jetstream === true) this.#change(own, name, 'delete');
      else if (!names.has(name) && isInService(presence) && isWorthKeeping(server)) this.#change(own, name, 'add');
      if (!isAccepted || (!names.has(name) && mayBeMetaPeer(server, metas))) continue;
      if (isNotResponding(presence)) {
        if (names.has(name)) this.#change(own, name, 'delete');
        host.forgetServer(name);
      }
      // It is back, so its next absence is news again.
      else if (isInService(presence)) void this.#triage.decide(serverDownId(name), null);
    }
  }

  async #recall(own: ClusterDocuments): Promise<void> {
    this.#names = await readNames(own);
    this.#deps.host.expectServers([...this.#names]);
  }

  #change(own: ClusterDocuments, name: ServerName, change: 'add' | 'delete'): void {
    this.#names?.[change](name);
    const store = async () => {
      const stored = await readNames(own);
      stored[change](name);
      await own.write(kind, [...stored]);
    };
    this.#changes.run(store).catch(this.#deps.onError);
  }
}

async function readNames(own: ClusterDocuments): Promise<Set<ServerName>> {
  return new Set(v.parse(namesSchema, await own.read(kind)));
}

/** Without a leader, a meta group does not say who its peers are. */
function mayBeMetaPeer({ metaRole, jetstream, domain }: ServerModel, metas: ClusterModel['metas']): boolean {
  return metaRole === 'unknown' ? jetstream !== false && metas.has(domain) : metaRole !== 'notMember';
}

/** A server without a `server_name` has another name after each start. A lone leaf node reports its name as its cluster. */
function isWorthKeeping({ jetstream, name, id, cluster }: ServerModel): boolean {
  const others: readonly (string | null)[] = [id, cluster];
  return jetstream === false && cluster !== null && !others.includes(name);
}
