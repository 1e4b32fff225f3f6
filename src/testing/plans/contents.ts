/** A stream, a bucket or an object store as its application uses it. No two of its messages have the same body. */
import { waitFor } from '#scripts/cluster/wait.ts';
import { keysOf, placementOn, victim, type Settings } from './case.ts';
import type { PlanWorld } from './world.ts';

export type Layout = 'stream' | 'queue' | 'bucket' | 'store';

const noMessage = 10037;
const members = [victim, 'n2', 'n3'];
/** The name of the key, and of the object. */
export const item = 'it';

export class Contents {
  readonly name: string;
  /** Of the messages with a body that people have written. */
  readonly subjects: string;
  readonly written: string[] = [];
  readonly #settings: Settings;

  constructor(
    private readonly world: PlanWorld,
    readonly layout: Layout,
    private readonly own: string,
  ) {
    const ofBuckets = { discard: 'new', allow_rollup_hdrs: true, allow_direct: true };
    const [name, subjects, settings] = (
      {
        stream: [own, `${own}.*`, { allow_rollup_hdrs: true }],
        queue: [own, `${own}.*`, { retention: 'workqueue' }],
        bucket: [`KV_${own}`, `$KV.${own}.>`, { ...ofBuckets, max_msgs_per_subject: 1, deny_delete: true }],
        store: [`OBJ_${own}`, `$O.${own}.C.>`, { ...ofBuckets, subjects: [`$O.${own}.C.>`, `$O.${own}.M.>`] }],
      } as const
    )[layout];
    [this.name, this.subjects] = [name, subjects];
    this.#settings = { name, subjects: [subjects], num_replicas: members.length, ...settings };
  }

  get keys() {
    return keysOf(this.name, 'C');
  }

  /** A stream has a consumer that still needs all its messages. */
  async create(): Promise<void> {
    const { name, layout, world } = this;
    await world.insist(`STREAM.CREATE.${name}`, { ...this.#settings, placement: placementOn(members) });
    await world.insist(`STREAM.UPDATE.${name}`, this.#settings);
    const isStream = layout === 'stream' || layout === 'queue';
    const config = { durable_name: 'C', ack_policy: 'explicit' };
    if (isStream) await world.insist(`CONSUMER.CREATE.${name}.C`, { stream_name: name, config });
    for (let left = isStream ? 6 : 1; left > 0; left -= 1) await this.write();
  }

  /** In a bucket or a store, this replaces what was there. */
  async write(): Promise<void> {
    const { own, layout } = this;
    const client = this.world.connection.jetstream();
    const body = `${own} ${this.written.length}`;
    this.written.push(body);
    const subject = layout === 'bucket' ? `$KV.${own}.${item}` : `${own}.a`;
    const put = async () =>
      layout === 'store'
        ? (await client.views.os(own)).putBlob({ name: item }, new TextEncoder().encode(body))
        : client.publish(subject, body, { msgID: body });
    await waitFor(put, { what: `a message in ${this.name}` });
  }

  async bodies(): Promise<readonly string[]> {
    const bodies: string[] = [];
    for (let seq = 1; ;) {
      const request = { seq, next_by_subj: this.subjects };
      const reply = await this.world.insist(`STREAM.MSG.GET.${this.name}`, request, noMessage, 10059);
      const { message } = reply as { message?: { seq: number; data?: string } };
      if (message === undefined) return bodies;
      if (message.data !== undefined) bodies.push(atob(message.data));
      seq = message.seq + 1;
    }
  }
}
