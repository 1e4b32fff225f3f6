import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildName, demoBuild, serviceProgram } from '#scripts/setup/build.ts';
import { readBuild } from '#service/http/static-files.ts';

/**
 * Copies the program and its pages as if they were a later release, which is far cheaper than building one: the build has
 * another name, and none of the earlier scripts is at its address.
 */
export function writeNextBuild(folder: string): { readonly program: string; readonly pages: string } {
  const name = buildName();
  const renamed = (code: Buffer) => code.toString().replaceAll(name, 'the-next-build');
  const moved = (text: string) => text.replaceAll('assets/', 'assets/next/');
  const [program, pages] = [join(folder, 'conclave.mjs'), join(folder, 'pages')];
  for (const [path, content] of readBuild(demoBuild.directory)) {
    const file = join(pages, moved(path));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, /\.(html|js)$/.test(path) ? moved(renamed(content)) : content);
  }
  writeFileSync(program, renamed(readFileSync(serviceProgram)));
  return { program, pages };
}
