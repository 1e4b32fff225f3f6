import { randomBytes } from 'node:crypto';
import type { DurationMs } from '#domain/base/time.ts';
import { provisionedWall, wallCodeLifetime, wallLimits, type WallDraft } from '#domain/session/access/walls.ts';
import { digest, newSecret } from '#service/access/secrets.ts';
import { causeOf } from '#service/state/files.ts';
import { readWalls, writeWalls, type StoredWall } from './wall-file.ts';

/** Contacts come every second, so they are saved only this often, and at a stop (ms). */
const saveEvery: DurationMs = 5 * 60_000;
/** Browsers and token files of one wall. Beyond that, the one that was unused for longest is forgotten. */
const maxKeys = 20;
const maxRevoked = 200;

export interface WallsDeps {
  readonly stateFolder: string;
  readonly now: () => number;
  readonly warn: (text: string) => void;
}

/**
 * The service's walls and the secrets that open them. A change applies at once and is saved by {@link save}, so that a
 * full disk neither keeps a wall dark nor a revoked one open.
 */
export class Walls {
  readonly #deps: WallsDeps;
  readonly #walls: Map<string, StoredWall>;
  readonly #timer = setInterval(() => void this.save(), saveEvery).unref();
  #isChanged = false;
  #saved = Promise.resolve(true);

  static async open(deps: WallsDeps): Promise<Walls> {
    return new Walls(deps, await readWalls(deps.stateFolder, deps.warn));
  }

  private constructor(deps: WallsDeps, stored: readonly StoredWall[]) {
    this.#deps = deps;
    this.#walls = new Map(stored.map((wall) => [wall.id, wall]));
  }

  /** Without the revoked ones, oldest first. */
  list(): readonly StoredWall[] {
    return [...this.#walls.values()].filter(({ isRevoked }) => !isRevoked);
  }

  /** Including the revoked ones. */
  find(id: string): StoredWall | undefined {
    return this.#walls.get(id);
  }

  /** `null`: there are too many. */
  create(draft: WallDraft, cluster: string, createdBy: string): StoredWall | null {
    if (this.list().length >= wallLimits.walls) return null;
    return this.#add({ ...draft, id: randomBytes(6).toString('hex'), cluster, createdBy, keys: [] });
  }

  /** Makes the provisioned wall match the command line. It keeps its cluster, and stays revoked, until its code changes. */
  provision(code: string | null, cluster: string): void {
    const known = this.find(provisionedWall);
    if (known !== undefined && code !== null && known.keys[0]?.hash === digest(code)) {
      if (known.isRevoked) this.#deps.warn('The wall of --wall-code-file was revoked. Put a new code into that file.');
      return;
    }
    if (this.#walls.delete(provisionedWall)) this.#isChanged = true;
    if (code === null) return;
    const keys = [{ hash: digest(code), isStanding: true }];
    this.#add({ id: provisionedWall, name: provisionedWall, query: '', cluster, createdBy: null, keys });
  }

  edit(wall: StoredWall, draft: WallDraft): void {
    this.#change(wall, draft);
  }

  /** Returns the code of a new one-time address, which replaces an unused one. */
  issueCode(wall: StoredWall): string {
    const code = newSecret();
    this.#change(wall, { address: { code: digest(code), issuedAt: this.#deps.now(), cookie: null } });
    return code;
  }

  /** Returns a new standing token. */
  issueToken(wall: StoredWall): string {
    const token = newSecret();
    this.#useKey(wall, { hash: digest(token), isStanding: true });
    return token;
  }

  revoke(wall: StoredWall): void {
    this.#change(wall, { isRevoked: true, address: null });
    // Moved to the end, so that the earliest revocation is forgotten first.
    this.#walls.delete(wall.id);
    this.#walls.set(wall.id, wall);
    const revoked = [...this.#walls.values()].filter(({ id, isRevoked }) => isRevoked && id !== provisionedWall);
    for (const { id } of revoked.slice(0, -maxRevoked)) this.#walls.delete(id);
  }

  /**
   * Returns the cookie for a code, or `null`. A one-time code is used up only when its cookie comes back, because the
   * response may be lost. Until then, each exchange cancels the one before it, so it never lets in two browsers.
   */
  exchange(wall: StoredWall, code: string): string | null {
    const hash = digest(code);
    const { address, keys, isRevoked } = wall;
    if (isRevoked) return null;
    // A kiosk that forgets its cookies comes again and again, and must leave nothing behind.
    if (keys.some((key) => key.isStanding && key.hash === hash)) return code;
    if (address?.code !== hash || this.#deps.now() - address.issuedAt >= wallCodeLifetime) return null;
    const cookie = newSecret();
    this.#change(wall, { address: { ...address, cookie: digest(cookie) } });
    return cookie;
  }

  /** Whether the cookie opens the wall. If so, this is a contact. */
  async admit(wall: StoredWall, cookie: string): Promise<boolean> {
    const hash = digest(cookie);
    const isFirstUse = wall.address?.cookie === hash;
    const key = isFirstUse ? { hash, isStanding: false } : wall.keys.find((known) => known.hash === hash);
    if (wall.isRevoked || key === undefined) return false;
    this.#useKey(wall, key);
    this.noteContact(wall);
    if (isFirstUse) {
      this.#change(wall, { address: null });
      await this.save();
    }
    return true;
  }

  isOpenedBy({ isRevoked, keys }: StoredWall, cookie: string): boolean {
    const hash = digest(cookie);
    return !isRevoked && keys.some((key) => key.hash === hash);
  }

  noteContact(wall: StoredWall): void {
    this.#change(wall, { lastContact: this.#deps.now() });
  }

  /** Resolves with whether all changes are on disk. If not, they are tried again later. */
  save(): Promise<boolean> {
    if (!this.#isChanged) return this.#saved;
    this.#isChanged = false;
    this.#saved = writeWalls(this.#deps.stateFolder, [...this.#walls.values()]).then(
      () => true,
      (error: unknown) => {
        this.#isChanged = true;
        this.#deps.warn(`The list of walls cannot be saved (${causeOf(error)}).`);
        return false;
      },
    );
    return this.#saved;
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.save();
  }

  #add(given: Omit<StoredWall, 'createdAt' | 'lastContact' | 'isRevoked' | 'address'>): StoredWall {
    const wall = { ...given, createdAt: this.#deps.now(), lastContact: null, isRevoked: false, address: null };
    this.#walls.set(wall.id, wall);
    this.#isChanged = true;
    return wall;
  }

  #useKey(wall: StoredWall, key: StoredWall['keys'][number]): void {
    this.#change(wall, { keys: [...wall.keys.filter(({ hash }) => hash !== key.hash), key].slice(-maxKeys) });
  }

  #change(wall: StoredWall, changes: Partial<StoredWall>): void {
    Object.assign(wall, changes);
    this.#isChanged = true;
  }
}
