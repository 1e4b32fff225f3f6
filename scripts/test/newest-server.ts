import { newestLine } from '#scripts/nats-server/lines.ts';
import { prepareLines } from '#scripts/nats-server/tested-lines.ts';

/** A global set-up. With `CONCLAVE_LINES=any` it takes whichever server is there soonest. */
export default () => prepareLines(process.env['CONCLAVE_LINES'] === 'any' ? 'any' : [newestLine]);
