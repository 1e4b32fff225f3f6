import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { resolve } from 'node:path';

/** The release that the ratios compare with. */
export const baseline = '1e69a848';

/** Builds it once from the checkout's history, with its own dependencies. */
export function releasedBuild(): { readonly program: string; readonly pages: string } {
  const cwd = resolve('.cache/bench', baseline);
  const built = { program: `${cwd}/dist-service/conclave.js`, pages: `${cwd}/dist` };
  if (existsSync(built.program) && existsSync(built.pages)) return built;
  mkdirSync(cwd, { recursive: true });
  execFileSync('git', ['archive', '--output', `${cwd}/source.tar`, baseline]);
  execFileSync('tar', ['-xf', 'source.tar'], { cwd });
  execFileSync('npm', ['ci', '--ignore-scripts'], { cwd });
  execFileSync('npm', ['run', 'build'], { cwd });
  return built;
}
