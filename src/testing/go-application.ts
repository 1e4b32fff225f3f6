import { existsSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fingerprint } from '#scripts/setup/checkout.ts';
import { buildWithGo } from '#scripts/setup/go.ts';
import { cacheDirectory, programFile, root } from '#scripts/setup/run.ts';

const natsGo = { module: 'github.com/nats-io/nats.go', version: '1.55.0', go: '1.27.0' };

/** An application on nats.go, in one file. It is built once for each state of that file. */
export function goApplication(file: URL) {
  const source = fileURLToPath(file);
  const name = basename(source, '.go');
  const path = `${cacheDirectory}/go-${name}/${natsGo.version}-${fingerprint([relative(root, source)])}/${programFile(name)}`;
  const build = async () => {
    const failure = existsSync(path) ? undefined : await buildWithGo(path, { ...natsGo, source });
    if (failure !== undefined) throw new Error(`This check needs Go, to build an application on nats.go. ${failure}`);
  };
  return { path, build };
}
