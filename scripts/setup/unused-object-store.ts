import type { Plugin } from 'vite';

const opening = 'return ObjectStoreImpl.create(this.js, name, opts);';

/**
 * Conclave reads and writes objects itself. Every JetStream client of nats.ws refers to the library's own object store,
 * so the bundler can drop it only once that reference is gone.
 */
export const withoutLibraryObjectStore = (): Plugin => ({
  name: 'without-library-object-store',
  transform: {
    filter: { id: /[\\/]nats\.ws[\\/]esm[\\/]nats\.js$/ },
    handler(code) {
      if (!code.includes(opening)) this.error('nats.ws opens an object store in another way now');
      return { code: code.replace(opening, 'throw new Error("not in this build");'), map: null };
    },
  },
});
