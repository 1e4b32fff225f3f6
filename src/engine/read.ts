import { runInWorker } from './worker-entry.ts';

/** The read-only engine. It contains no code that can change anything. */
runInWorker(self, 'read', null);
