import { markupCases } from './markup/cases';

// `npm run check:markup` takes all texts.
const mixed = '"><img/src=hurt>$t(ui:close){{name}}$&';
markupCases({ reported: [mixed], stored: [mixed, '__proto__'] });
