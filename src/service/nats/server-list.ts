import { serverAddress, type ServerAddress } from './server-urls.ts';

/** A dial may take seconds for each, and the list comes from outside. */
const maxAdvertised = 32;

/** The configured servers of a target, and those that they advertise. */
export class ServerList {
  #advertised: readonly ServerAddress[] = [];

  /**
   * @param earlier {@link urls} of an earlier list. They count only if they include a configured server, since they are
   *   otherwise those of another cluster.
   */
  constructor(
    readonly configured: readonly ServerAddress[],
    earlier: readonly string[],
    private readonly onChange: (urls: readonly string[]) => void = () => undefined,
  ) {
    const addresses = parse(earlier);
    if (addresses.some((address) => this.#isConfigured(address))) this.#advertised = this.#others(addresses);
  }

  get urls(): readonly string[] {
    return [...this.configured, ...this.#advertised].map(({ url }) => url);
  }

  get fallbacks(): readonly string[] {
    return this.#advertised.map(({ url }) => url);
  }

  /**
   * Servers stop advertising a peer that is down, and it may be the first to come back. So earlier ones are kept, after
   * the current ones, but only about as many as there are current ones: addresses of containers do not come back.
   */
  learn(urls: readonly string[]): void {
    const before = this.urls.toSorted().join();
    const current = this.#others(parse(urls));
    const gone = this.#advertised.filter(({ listener }) => !current.some((one) => one.listener === listener));
    this.#advertised = [...current, ...gone.slice(0, urls.length + 1)].slice(0, maxAdvertised);
    if (this.urls.toSorted().join() !== before) this.onChange(this.urls);
  }

  #isConfigured({ listener }: ServerAddress): boolean {
    return this.configured.some((one) => one.listener === listener);
  }

  #others(addresses: readonly ServerAddress[]): readonly ServerAddress[] {
    return addresses.filter((address) => !this.#isConfigured(address)).slice(0, maxAdvertised);
  }
}

const parse = (urls: readonly string[]) => urls.flatMap((url) => serverAddress(url) ?? []);
