import { mainPages } from './main-pages.ts';

const testId = (id: string) => `[data-testid="${id}"]`;
const orders = 'streams/ORDERS/ORDERS';

/** Each screen of the demo's cluster, and a selector that shows it has rendered. */
export const screens: readonly (readonly [path: string, selector: string])[] = [
  ...Object.values(mainPages),
  ['access', testId('access-row')],
  ['activity', 'h1:has-text("Activity")'],
  ['lag', testId('lag-sentence')],
  ['search', 'h1:has-text("Search messages")'],
  ['streaming', 'h1:has-text("NATS Streaming")'],
  ['servers/n1/take-out', testId('check-step')],
  ['servers/n1/replace', testId('add-server')],
  ['report', testId('report-item')],
  ['rolling-restart', testId('restart-row')],
  [`${orders}/messages`, testId('message-row')],
  [`${orders}/subjects`, testId('subject-row')],
  [`${orders}/publish`, testId('publish-send')],
  [`${orders}/consumers/billing/fetch`, testId('fetch')],
  ['kv/APP/settings', testId('key-row')],
  ['objects/APP/reports', testId('object-row')],
  ['restore', testId('restore')],
  ['create/kv?account=APP', testId('wizard-step')],
  ['create/objects?account=APP', testId('wizard-step')],
  [`${orders}/edit`, testId('wizard-step')],
  [`${orders}/create/consumer`, testId('wizard-step')],
  [`${orders}/consumers/billing/edit`, testId('wizard-step')],
];
