// @ts-check
import { createServer } from 'node:net';

/**
 * @param {number} port
 * @returns {Promise<number>} that port, or 0 (any free port) if it is in use or does not exist
 */
export function portOrAny(port) {
  if (port > 65_535) return Promise.resolve(0);
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(0));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(port)));
  });
}
