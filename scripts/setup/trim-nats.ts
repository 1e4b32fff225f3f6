import type { Plugin } from 'vite';

/**
 * The only places where the client library refers to three large parts that Conclave never calls: its framework for
 * services, its object store, and its API for reading from pull consumers.
 */
const entrances = [
  'new ServicesFactory(this)',
  'ObjectStoreImpl.create(this.js, name, opts)',
  'new ConsumersImpl(this.consumerAPI)',
  'new StreamsImpl(this.streamAPI)',
  'new ConsumersImpl(new ConsumerAPIImpl(this.api.nc, this.api.opts))',
];

/** Begins the SHA-256 that only its object store uses. It runs as the library loads, so the bundler would keep it. */
const hashing = 'k = x, function() {';

/**
 * By class, methods that neither Conclave nor the rest of the library calls. Conclave reads a bucket through the library,
 * and sends its own requests for all else.
 */
const unusedMethods: Readonly<Record<string, readonly string[]>> = {
  Bucket: [
    'create',
    'init',
    'update',
    'put',
    'get',
    'smToEntry',
    'keys',
    'status',
    'remove',
    'destroy',
    'purge',
    'delete',
    'purgeDeletes',
    'purgeBucket',
    '_deleteOrPurge',
    '_doDeleteOrPurge',
  ],
  JetStreamClientImpl: ['pull', 'fetch', 'pullSubscribe'],
  StreamAPIImpl: ['checkStreamConfigVersions', 'add', 'update', 'delete', 'list', 'listKvs', 'listObjectStores'],
  DirectStreamAPIImpl: ['getBatch'],
  NatsConnectionImpl: ['requestMany'],
};

/**
 * The library is indented by four spaces, so a method ends with the first line that has only a brace at that depth.
 * @param name of a class
 */
function withoutMethods(code: string, name: string, methods: readonly string[]) {
  const [whole = ''] = new RegExp(`^class ${name} [^]*?^}`, 'm').exec(code) ?? [];
  const patternOf = (method: string) => new RegExp(`^    (static )?(async )?${method}\\([^]*?^    }\n`, 'gm');
  const rest = methods.reduce((left, method) => left.replace(patternOf(method), ''), whole);
  const unfit = methods.filter((method) => !patternOf(method).test(whole) || rest.includes(`this.${method}(`));
  if (unfit.length > 0) throw new Error(`${name} of nats.ws lacks these methods, or needs them: ${unfit.join(', ')}`);
  return code.replace(whole, () => rest);
}

/**
 * Drops those methods from the engine, and lets the bundler drop those parts. It cannot by itself, because methods of
 * the connection refer to them. A version of the library that is written differently fails the build.
 */
export const trimNats = (): Plugin => ({
  name: 'trim-nats',
  transform: {
    filter: { id: /\/nats\.ws\/esm\/nats\.js$/ },
    handler(code) {
      const missing = [...entrances, hashing].filter((entrance) => !code.includes(entrance));
      if (missing.length > 0) this.error(`nats.ws no longer contains: ${missing.join(', ')}`);
      const closed = entrances
        .reduce((rest, entrance) => rest.replaceAll(entrance, 'undefined'), code)
        .replace(hashing, 'false && function() {');
      return Object.entries(unusedMethods).reduce(
        (rest, [name, methods]) => withoutMethods(rest, name, methods),
        closed,
      );
    },
  },
});
