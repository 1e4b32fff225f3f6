import { demoMessages } from './demo-messages';
import { embedMessages } from './embed-messages';
import { firstMessages } from './first-messages';
import { pageMessages } from './page-messages';
import { streamingMessages } from './streaming-messages';
import { wizardMessages } from './wizard-messages';

/** English, complete: every other language is checked against it. Keys are used as `t('namespace:key')`. */
export const english = {
  ...firstMessages,
  ...pageMessages,
  ...wizardMessages,
  ...embedMessages,
  ...streamingMessages,
  ...demoMessages.en,
};
