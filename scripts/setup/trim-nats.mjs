// @ts-check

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

/**
 * Lets the bundler drop those parts from the engine. It cannot by itself, because methods of the connection refer to
 * them. A version of the library that is written differently fails the build.
 * @returns {import('vite').Plugin}
 */
export const trimNats = () => ({
  name: 'trim-nats',
  transform: {
    filter: { id: /\/nats\.ws\/esm\/nats\.js$/ },
    handler(code) {
      const missing = entrances.filter((entrance) => !code.includes(entrance));
      if (missing.length > 0) this.error(`nats.ws no longer contains: ${missing.join(', ')}`);
      return entrances.reduce((rest, entrance) => rest.replaceAll(entrance, 'undefined'), code);
    },
  },
});
