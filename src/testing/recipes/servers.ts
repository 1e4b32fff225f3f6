import { onTestFinished } from 'vitest';
import type { Line } from '#scripts/nats-server/lines.ts';
import { prepareBareServers } from '#testing/bare-server.ts';

export type { BareServer } from '#testing/bare-server.ts';

/** One server or a cluster, not started yet. They end with the current test. */
export const bareServers = (line: Line, count: number) => prepareBareServers(line, count, onTestFinished);
