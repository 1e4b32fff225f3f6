import { demoMessages } from './demo-messages.ts';
import { embedMessages } from './embed-messages.ts';
import { firstMessages } from './first-messages.ts';
import { pageMessages } from './page-messages.ts';
import { streamingMessages } from './streaming-messages.ts';
import { wizardMessages } from './wizard-messages.ts';

/** English, complete: every other language is checked against it. Keys are used as `t('namespace:key')`. */
export const english = {
  ...firstMessages,
  ...pageMessages,
  ...wizardMessages,
  ...embedMessages,
  ...streamingMessages,
  ...demoMessages.en,
};
