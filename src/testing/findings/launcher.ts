import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Starts each server of a cluster in a way of its own. Pass `binary` to `startCluster`. Linux only. */
export class Launcher {
  readonly binary: string;

  constructor(
    private readonly dir: string,
    server: string,
  ) {
    mkdirSync(dir, { recursive: true });
    this.binary = join(dir, 'launch');
    const script = [
      '#!/bin/sh',
      `server='${server}' config="$2" home="\${2%/*}"`,
      `own="${dir}/\${home##*/}.sh"`,
      'if [ -f "$own" ]; then . "$own"; fi',
      'exec "$server" "$@"',
    ];
    writeFileSync(this.binary, script.join('\n'), { mode: 0o700 });
  }

  /** Shell lines for a server's next starts. They may change `$server`, the file `$config` and the environment. */
  set(name: string, ...lines: readonly string[]): void {
    writeFileSync(join(this.dir, `${name}.sh`), lines.join('\n'));
  }

  /**
   * A copy of a server whose wall clock is off. Go reads the clock without libc, so libfaketime has no effect, and time
   * namespaces leave the wall clock alone. On amd64, `time.Now` adds the seconds from 1885 to 1970 as a literal, which
   * is changed here: https://github.com/golang/go/blob/go1.24.0/src/time/time.go
   */
  withClockOff(server: string, seconds: number): string {
    const code = readFileSync(server);
    const epoch = 2_682_288_000;
    const literal = Buffer.alloc(4);
    literal.writeUInt32LE(epoch);
    const place = code.indexOf(literal);
    if (place < 0 || code.lastIndexOf(literal) !== place) throw new Error(`cannot find the clock of ${server}`);
    code.writeUInt32LE(epoch + seconds, place);
    const copy = join(this.dir, 'nats-server-with-clock-off');
    writeFileSync(copy, code, { mode: 0o700 });
    return copy;
  }
}

/** For {@link Launcher.set}: runs the server on a copy of its data, on a small disk that only it can see. */
export function onSmallDisk(mebibytes: number): string {
  const inside = [
    'cd "$1/jetstream"',
    `mount -t tmpfs -o size=${mebibytes}m none "$1/jetstream"`,
    'cp -a . "$1/jetstream"',
    'cd /',
    'exec "$2" -c "$3"',
  ];
  return `exec unshare --map-root-user --mount sh -c '${inside.join(' && ')}' sh "$home" "$server" "$config"`;
}
