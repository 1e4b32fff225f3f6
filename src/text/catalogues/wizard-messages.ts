import bucketFields from './en/bucket-fields.ts';
import consumerFields from './en/consumer-fields.ts';
import consumerRules from './en/consumer-rules.ts';
import exportTexts from './en/exports.ts';
import restore from './en/restore.ts';
import streamFields from './en/stream-fields.ts';
import streamRules from './en/stream-rules.ts';
import walls from './en/walls.ts';
import wizard from './en/wizard.ts';

/** Words of every field and rule: loaded with the first wizard. */
export const wizardMessages = {
  'bucket-fields': bucketFields,
  'consumer-fields': consumerFields,
  'consumer-rules': consumerRules,
  exports: exportTexts,
  restore,
  'stream-fields': streamFields,
  'stream-rules': streamRules,
  walls,
  wizard,
};
