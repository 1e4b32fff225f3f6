import { cpSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { install, mayInstall, onPath } from '#scripts/setup/programs.ts';
import { systemCas } from '#service/nats/system-cas.ts';
import { outputOf } from '#e2e/support/programs.ts';

export interface BuiltImage {
  readonly rootfs: string;
  readonly config: { readonly Env: readonly string[]; readonly Entrypoint: readonly string[]; readonly User: string };
}

export async function ensureContainerTools(): Promise<void> {
  const isMissing = () => ['buildah', 'runc', 'ip'].some((name) => onPath([name]) === undefined);
  if (isMissing() && mayInstall()) await install(['buildah', 'runc', 'iproute2']);
  if (isMissing() || process.getuid?.() !== 0) throw new Error('Run it as root on Linux, with buildah, runc and ip.');
}

/** Builds the Dockerfile without a daemon. This machine's Node and shell stand in for the base image, so nothing is pulled. */
export async function buildImage(folder: string): Promise<BuiltImage> {
  const buildah = (...args: string[]) =>
    outputOf('buildah', `--root=${folder}/images`, `--runroot=${folder}/run`, '--storage-driver=vfs', ...args);
  const base = await buildah('from', 'scratch');
  await fillBase(await buildah('mount', base));
  await buildah('config', '--env=PATH=/usr/local/bin:/usr/bin', '--env=NODE_EXTRA_CA_CERTS=/etc/cas.pem', base);
  await buildah('commit', base, 'localhost/base');
  const cache = await outputOf('npm', 'config', 'get', 'cache');
  await buildah(
    'build',
    '--isolation=chroot',
    '--pull-never',
    '--build-arg=BASE=localhost/base',
    `--volume=${cache}:/root/.npm`,
    '--file=deploy/Dockerfile',
    '--tag=localhost/conclave',
    '.',
  );
  const { OCIv1 } = JSON.parse(await buildah('inspect', '--type=image', 'localhost/conclave')) as { OCIv1: BuiltImage };
  return {
    rootfs: await buildah('mount', await buildah('from', '--pull-never', 'localhost/conclave')),
    config: OCIv1.config,
  };
}

async function fillBase(root: string) {
  const copy = (from: string, to = from) => cpSync(realpathSync(from), root + to, { recursive: true });
  for (const name of ['node', 'sh', 'env', 'ln', 'install', 'rm', 'chmod']) {
    const program = name === 'node' ? process.execPath : onPath([name])!;
    copy(program, `/usr/bin/${name}`);
    for (const library of (await outputOf('ldd', program)).match(/\/\S+/g) ?? []) {
      copy(library);
      // This machine may find a library by a setting of its loader, which the image lacks.
      copy(library, `/usr/lib/${basename(library)}`);
      // For the bundler's native modules.
      if (library.endsWith('libc.so.6'))
        for (const part of ['librt.so.1', 'libutil.so.1']) copy(`${dirname(library)}/${part}`);
    }
  }
  copy(dirname(dirname(realpathSync(onPath(['npm'])!))), '/usr/lib/npm');
  symlinkSync('/usr/lib/npm/bin/npm-cli.js', `${root}/usr/bin/npm`);
  symlinkSync('usr/bin', `${root}/bin`);
  for (const path of ['etc', 'root', 'tmp', 'usr/local/bin']) mkdirSync(`${root}/${path}`, { recursive: true });
  const files = {
    'etc/passwd': 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n',
    'etc/nsswitch.conf': 'hosts: files dns\n',
    'etc/cas.pem': systemCas(process.env).join('\n'),
    'etc/host.conf': 'multi on\n',
    'root/.npmrc': `prefer-offline=true\nregistry=${await outputOf('npm', 'config', 'get', 'registry')}\n`,
  };
  for (const [path, content] of Object.entries(files)) writeFileSync(`${root}/${path}`, content);
}
