import { embedCases } from './embed/cases';

// `npm run check:embed` runs these with every kind of host.
embedCases(['sandboxed']);
