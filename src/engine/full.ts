import { runInWorker } from './worker-entry.ts';

/** The engine for administrators. The code that changes a cluster is loaded when the first plan is requested. */
runInWorker(self, 'full', async () => (await import('#commands/create-commands.ts')).createCommands);
