/**
 * The supported nats-server release lines, newest first, and the downloads for each. Newer patches need a change only
 * here. A hash pins the content, whichever mirror serves it.
 */

export type Line = '2.15' | '2.14' | '2.12' | '2.11' | '2.10' | '2.9';

export interface DebianPin {
  suite: string;
  version: string;
  /** By Debian architecture. */
  sha256: Record<string, string>;
}

export interface ReleasePin {
  version: string;
  /** By platform. */
  sha256: Record<string, string>;
}

/**
 * `patches` are what Go builds: the newest, then the last one that an older Go can build.
 * `debian` is the package `nats-server_<version>_<arch>.deb` of a suite, `release` the official
 * archive `nats-server-v<version>-<platform>.tar.gz` with its hash from SHA256SUMS.
 */
export const lines: readonly { line: Line; patches: readonly string[]; debian?: DebianPin; release?: ReleasePin }[] = [
  {
    line: '2.15',
    patches: ['2.15.4', '2.15.3'],
    debian: {
      suite: 'forky',
      version: '2.15.1',
      sha256: {
        amd64: '31ef4ceaa84e8248d449e508472e3770c17c3695cb5cb0ee96e03912724ea884',
        arm64: '68923b614b6b5594bbd63ffdce7258c2155ec448fb4cb7efd099bf9273eca128',
      },
    },
    release: {
      version: '2.15.1',
      sha256: {
        'linux-amd64': 'bf5edc7b1ce98e885c368cb43a886eb148dc5d0551d99f3cf6141fb5e1954c70',
        'linux-arm64': 'e2fbab4cad7d3c76e3052eb959570393c9d73ba756b70bf8e9eea61e9ae6d49c',
        'darwin-amd64': '3cba5976a4fbd022669d3401cab4147faeb2b4c079712c882edb9ae4e52feb06',
        'darwin-arm64': 'ed0fe39222ec2e317c4d0e1a9cdc16c63ec523d94f9355d24a902a4db2655ffd',
      },
    },
  },
  { line: '2.14', patches: ['2.14.11', '2.14.10'] },
  { line: '2.12', patches: ['2.12.15'] },
  { line: '2.11', patches: ['2.11.17'] },
  {
    line: '2.10',
    patches: ['2.10.27'],
    debian: {
      suite: 'trixie',
      version: '2.10.27',
      sha256: {
        amd64: '6d913ac987b78734c08537c2adeb1526cf735f216173a9170d94b185fcfe6f8a',
        arm64: '0c9a617510b28c1b4fb4a38aabea6ab8cd7f026247f2abdff8b955b2278ce049',
      },
    },
    release: {
      version: '2.10.10',
      sha256: {
        'linux-amd64': 'c8cd7e19b906a5f8a7f9f7e70fc4bfa492d66a069d9664c4db19fdee1b6aa640',
        'darwin-amd64': '5b6bfed8f75ecb2f6465b87334f4e757a66c32b6c5f802e964a080a3716ffffb',
        'darwin-arm64': '8af6cbd8f3f21bcec164d17bc879d3e7807cd98e1c7839ac668986a71c4e52c6',
      },
    },
  },
  // Read-only support: its accounts cannot be administered through the system account.
  {
    line: '2.9',
    patches: ['2.9.10'],
    debian: {
      suite: 'bookworm',
      version: '2.9.10',
      sha256: {
        amd64: '9f69ebb6f612e652382fde175622160dcd81fd97f2356f5da80bb5c3f48513dd',
        arm64: '7748c8906ffbaf4f08018c61eeeb5f5e57b4f7bd5307415a802450141b0ee8cd',
      },
    },
    release: {
      version: '2.9.10',
      sha256: {
        'linux-amd64': '1dc0829c9cddbc9474a768853d464bd8b32cdaa51f66633825a20462b36071c8',
        'darwin-amd64': '4c8913b6e9dcffe6abd47cc1047601d87aa96a2c0cfabd5a2d7502bb60684f49',
        'darwin-arm64': '2898df4f9ad0db4784dbbefe7266e1dd05023fa05908cf227c60e1bce7dc4521',
      },
    },
  },
];

export const newestLine: Line = '2.15';

export const olderLines = lines.map(({ line }) => line).filter((line) => line !== newestLine);

/** The lines on which Conclave can administer accounts. */
export const fullySupported = lines.map(({ line }) => line).filter((line) => line !== '2.9');

/** The `nats` CLI release that exports target. */
export const natsToolVersion = '0.5.1';
