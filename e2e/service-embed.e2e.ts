import { embedCases } from './embed/cases';

// `npm run verify embed` runs these with every kind of host.
embedCases(['sandboxed']);
