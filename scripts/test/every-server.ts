import { prepareLines } from '#scripts/nats-server/tested-lines.ts';

/** A global set-up: a server of each release line. */
export default () => prepareLines();
