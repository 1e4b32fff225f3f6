import { embedCases } from './embed/cases.ts';

// `npm run verify access` runs these with a host of the same site.
embedCases('sandboxed');
