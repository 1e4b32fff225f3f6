import { isatty } from 'node:tty';

/** Read at the start, because a terminal that has hung up no longer counts as one. */
const hasTerminal = isatty(1) || isatty(2);

export const stopSignals: readonly NodeJS.Signals[] = hasTerminal
  ? ['SIGINT', 'SIGTERM', 'SIGHUP']
  : ['SIGINT', 'SIGTERM'];

/** People send these to reload a service or rotate its log. Node would exit, or for SIGUSR1 open its debugger. */
export function ignoreReloadSignals(warn: (text: string) => void): void {
  for (const signal of ['SIGHUP', 'SIGUSR1', 'SIGUSR2'] as const) {
    if (stopSignals.includes(signal)) continue;
    process.on(signal, () => warn(`${signal} is ignored. To apply other options, restart the service.`));
  }
}
