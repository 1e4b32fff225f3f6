import { onTestFinished } from 'vitest';
import type { Line } from '../../../scripts/nats-server/lines.ts';
import { prepareBareServers } from '../bare-server';

export type { BareServer } from '../bare-server';

/** One server or a cluster, not started yet. They end with the current test. */
export const bareServers = (line: Line, count: number) => prepareBareServers(line, count, onTestFinished);
