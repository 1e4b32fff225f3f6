// @ts-check
/** The files that a part's result depends on. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { buildInputs } from '../setup/build.mjs';
import { fingerprint, isTestCode, listFiles } from '../setup/checkout.mjs';
import { root } from '../setup/run.mjs';
import { covers, guards } from './guards.mjs';

/** The versions of all packages, and of the servers. */
const ofEveryPart = ['package-lock.json', 'scripts/nats-server/lines.mjs'];

/** Every part that measures imports this list, but an entry is about one result, and mostly text for the manual. */
const ofNoPart = 'scripts/performance/known-misses.mjs';

/**
 * `guarded`: of the part's own tests and of the source that it guards. `product`: of everything that is built.
 * @typedef {{ guarded: string, product: string }} Fingerprints
 */

/** Reads the checkout once, for any number of parts. */
export class PartInputs {
  #files = [
    ...new Set([...['src', 'e2e', 'scripts', 'deploy', 'docs', 'examples'].flatMap(listFiles), ...buildInputs()]),
  ];
  #known = new Set(this.#files);
  #product = fingerprint(buildInputs()).slice(0, 16);
  /** @type {Map<string, readonly string[]>} */
  #imports = new Map();

  /** @param {string} name @param {import('./parts.mjs').Part} part @returns {Fingerprints} */
  fingerprintsOf(name, part) {
    const how = JSON.stringify([part.args, part.env]);
    const guarded = createHash('sha256')
      .update(how)
      .update(fingerprint(this.filesOf(name, part)));
    return { guarded: guarded.digest('hex').slice(0, 16), product: this.#product };
  }

  /** @param {string} name @param {import('./parts.mjs').Part} part @returns {string[]} */
  filesOf(name, part) {
    const own = new Set(this.testsOf(part));
    // A set's iterator also visits what is added meanwhile.
    for (const file of own) for (const imported of this.#importsOf(file)) own.add(imported);
    const guarded = (guards[name] ?? []).flatMap((entry) => this.sourceOf(entry));
    return [...new Set([...ofEveryPart, ...own, ...guarded])].filter((file) => file !== ofNoPart).sort();
  }

  /** @param {import('./parts.mjs').Part} part */
  testsOf({ isOwnTest }) {
    return this.#files.filter(isOwnTest);
  }

  /** @param {string} entry of `guards` */
  sourceOf(entry) {
    return this.#files.filter((file) => covers(entry, file) && !isTestCode(file));
  }

  /** The test code and the scripts that a file imports. The guards decide about the product. @param {string} file */
  #importsOf(file) {
    let found = this.#imports.get(file);
    if (found !== undefined) return found;
    const text = readFileSync(`${root}/${file}`, 'utf8');
    found = [...text.matchAll(/(?:from |import \(?|import\(|new URL\()'(\.[^'?]+)['?]/g)]
      .map(([, path = '']) => posix.join(posix.dirname(file), path))
      .flatMap((path) => [path, `${path}.ts`, `${path}.tsx`].find((one) => this.#known.has(one)) ?? [])
      .filter((one) => isTestCode(one) || !one.startsWith('src/'));
    this.#imports.set(file, found);
    return found;
  }
}
