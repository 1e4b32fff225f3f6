import { markupCases } from './markup/cases';

// `npm run check:markup` takes all texts, and also waits for the findings of `clusters`.
const mixed = '"><img/src=hurt>$t(ui:close){{name}}$&';
markupCases({ reported: [mixed], stored: [mixed, '__proto__'], listed: [mixed], connect: [mixed], clusters: [] });
