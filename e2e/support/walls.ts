import { wallAddress, type ChangedWall, type ListedWall } from '#domain/session/access/walls.ts';
import type { TestService } from './service.ts';
import { ask, signIn } from './service-client.ts';

type Service = Pick<TestService, 'url' | 'address'>;

export interface TestWall {
  readonly id: string;
  /** Opens in one browser. */
  readonly address: string;
  readonly code: string;
  /** An address with a standing token, as in a token file. */
  standingAddress(): Promise<string>;
  /** As the list of walls has it now. */
  listed(): Promise<ListedWall | undefined>;
  revoke(): Promise<unknown>;
}

/** Creates a wall as an administrator. `query`: its settings. `under`: the path of its cluster, such as `/clusters/b`. */
export async function createWall(service: Service, { name = 'Lobby', query = '', under = '' } = {}): Promise<TestWall> {
  const headers = await signIn(service, service.address);
  const request = async (method: string, path: string, body = ''): Promise<unknown> => {
    const reply = await ask(service, method, `${under}/walls${path}`, headers, body);
    if (reply.status !== 200) throw new Error(`${method} /walls${path}: ${String(reply.status)} ${reply.body}`);
    return JSON.parse(reply.body);
  };
  const addressOf = ({ wall, code }: ChangedWall) => wallAddress(wall.document!, wall.id, wall.query, code);
  const created = (await request('POST', '', JSON.stringify({ name, query }))) as ChangedWall;
  const { id } = created.wall;
  return {
    id,
    address: addressOf(created),
    code: created.code!,
    standingAddress: async () => addressOf((await request('POST', `/${id}/token`)) as ChangedWall),
    listed: async () => ((await request('GET', '')) as ListedWall[]).find((wall) => wall.id === id),
    revoke: () => request('DELETE', `/${id}`),
  };
}
