import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { readBuild } from './static-files.ts';

/** Tells a document to use the service instead of a worker. See `state/engine-home`. */
const marker = '<meta name="conclave-engine" content="service" />';

/** Reads the built pages and marks them as served by the service. */
export function readPages(folder: string, build: string): Result<ReadonlyMap<string, Buffer>, StartFailure> {
  const files = readFolder(folder);
  const next = 'Install Conclave again. In a checkout, run "npm run build".';
  if (!files.has('/index.html')) return err({ problem: `The pages are missing from ${folder}.`, next });
  // Otherwise every page would ask for a reload, which could not help.
  if (![...files].some(([path, content]) => path.endsWith('.js') && content.includes(build)))
    return err({ problem: `The pages in ${folder} are from another build than this program.`, next });
  for (const [path, content] of files)
    if (path.endsWith('.html')) files.set(path, Buffer.from(content.toString().replace('<head>', `<head>${marker}`)));
  // The service has its own, from --config.
  files.delete('/config.json');
  return ok(files);
}

function readFolder(folder: string): Map<string, Buffer> {
  try {
    return readBuild(folder);
  } catch {
    return new Map();
  }
}
