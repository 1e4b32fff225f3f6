/** `npm run build`: builds what the package contains, the pages in `dist` and the program in `dist-service`. */
import { ensureBuild, productionBuild, serviceBuild } from './setup/build.ts';
import { ensureDependencies } from './setup/dependencies.ts';

await ensureDependencies();
const built = await Promise.all([productionBuild, serviceBuild].map(ensureBuild));
// Not on stdout, where `npm pack` prints the name of its file for scripts to read.
console.error(`dist and dist-service ${built.includes(true) ? 'were built' : 'are up to date'}`);
