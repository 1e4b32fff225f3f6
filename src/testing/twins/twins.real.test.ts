import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { describeTwins } from './describe-twins.ts';

const sample = {
  convert: ['work queue', 'allowMsgCounter', 'each kind of consumer', 'bucket', 'objects'],
  failOver: ['subjects'],
  restore: ['keys with TTLs', 'allowMsgSchedules'],
};

describeTwins(newestLine, 1, createCommands, ({ title }, way) => sample[way].includes(title));
