import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { hasHash } from '#scripts/nats-server/debian.ts';
import { installFromConda } from './conda.ts';
import { cacheDirectory, run } from './run.ts';

const version = '26.7.3';
const sha256 = '77657f30b7e90d70f727712ce1c967f430fd6a5e9f458d32d8c6df0635345f47';
const oldestJava = 21;

/** Rejects with installation instructions. */
export async function ensureKeycloak(): Promise<{ archive: string; javaHome: string }> {
  const folder = `${cacheDirectory}/keycloak`;
  const archive = `${folder}/keycloak-quarkus-dist-${version}.tar.gz`;
  if (!existsSync(archive)) {
    const artifact = `org.keycloak:keycloak-quarkus-dist:${version}:tar.gz`;
    const { code, output } = await run('mvn', [
      '--quiet',
      'dependency:copy',
      `-Dartifact=${artifact}`,
      `-DoutputDirectory=${folder}`,
    ]);
    if (code !== 0)
      throw new Error(`Save ${artifact} from Maven Central as ${archive}, or install Maven.\n${output.trim()}`);
  }
  if (!hasHash(archive, sha256)) throw new Error(`${archive} is not the pinned file. Delete it.`);
  return { archive, javaHome: await ensureJava() };
}

async function ensureJava() {
  const prefix = `${cacheDirectory}/conda-java`;
  const own = `${prefix}/lib/jvm`;
  const ofSystem = existsSync('/usr/lib/jvm') ? readdirSync('/usr/lib/jvm').map((name) => `/usr/lib/jvm/${name}`) : [];
  const found = [process.env['JAVA_HOME'] ?? own, ...ofSystem, own].find((home) => javaVersion(home) >= oldestJava);
  if (found === undefined)
    await installFromConda(prefix, [`openjdk=${oldestJava}`], `Set JAVA_HOME to Java ${oldestJava} or newer`);
  return found ?? own;
}

function javaVersion(home: string) {
  const release = existsSync(`${home}/release`) ? readFileSync(`${home}/release`, 'utf8') : '';
  return Number(/^JAVA_VERSION="(\d+)/m.exec(release)?.[1] ?? 0);
}
