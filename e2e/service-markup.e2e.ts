import { markupCases } from './markup/cases.ts';
import { test } from './support/test.ts';

// `npm run verify markup` takes texts of every kind, and also waits for the findings of `clusters`.
const mixed = '"><img/src=hurt>$t(ui:close){{name}}$&';
test.describe('markup', { tag: '@screens' }, () => {
  markupCases({ reported: [mixed], stored: [mixed, '__proto__'], listed: [mixed], connect: [mixed], clusters: [] });
});
