import { randomInt } from 'node:crypto';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { describeTwins } from './describe-twins.ts';

const seed = Number(process.env['CONCLAVE_TWINS_SEED'] ?? randomInt(2 ** 31));

for (const line of [newestLine, '2.12'] as const) describeTwins(line, seed, createCommands, () => true);
