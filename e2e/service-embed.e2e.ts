import { embedCases } from './embed/cases.ts';

// `npm run verify embed` runs these with every kind of host.
embedCases(['sandboxed']);
