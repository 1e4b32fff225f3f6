import type { Plugin } from 'vite';

const unused = /new (?:JetStreamClientImpl|JetStreamManagerImpl|ServicesFactory)\(this(?:, opts)?\)/g;

/**
 * Conclave speaks to JetStream itself. Every connection of nats.ws refers to the library's own clients for JetStream and
 * for services, so the bundler can drop them only once these three references are gone.
 */
export const withoutLibraryJetStream = (): Plugin => ({
  name: 'without-library-jetstream',
  transform: {
    filter: { id: /[\\/]nats\.ws[\\/]esm[\\/]nats\.js$/ },
    handler(code) {
      if (code.match(unused)?.length !== 3) this.error('nats.ws creates its clients in another way now');
      return { code: code.replace(unused, 'undefined'), map: null };
    },
  },
});
