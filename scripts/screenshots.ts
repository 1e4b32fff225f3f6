/** `npm run screenshots`: regenerates `docs/screenshots/` from real and simulated clusters. Arguments select files. */
import { ensureDependencies } from './setup/dependencies.ts';
import { playwright } from './test/runners.ts';

await ensureDependencies();
if (!playwright('--config=e2e/screenshots/playwright.config.ts', ...process.argv.slice(2))) process.exitCode = 1;
