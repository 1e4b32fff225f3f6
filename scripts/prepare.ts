/** npm runs this before it packs the checkout, which includes installing from a git URL, and after it installs into it. */
import { undoGlobalLink } from './setup/global-link.ts';

// `npm ci` packs nothing, and the script that follows it builds what it needs.
if (process.env['npm_command'] !== 'ci') await import('./build.ts');
undoGlobalLink();
