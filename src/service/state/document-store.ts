import { join } from 'node:path';
import * as v from 'valibot';
import { damagedDocument, type DocumentKind, type DocumentStore } from '#engine/storage/document-store.ts';
import { Serial } from '#lib/serial.ts';
import { folderClosed } from './files.ts';
import { parseJson, readJsonFile } from './json-file.ts';
import { readStateFile, replaceOrHold } from './replace-file.ts';
import { safeName } from './safe-name.ts';

const document = v.object({ value: v.unknown() });

/** Keeps each document in a file of its own, in a folder for each cluster. */
export class FileDocumentStore implements DocumentStore {
  readonly #folder: string;
  readonly #warn: (text: string) => void;
  readonly #serial = new Serial();
  readonly #reported = new Set<string>();

  constructor(folder: string, warn: (text: string) => void) {
    this.#folder = folder;
    this.#warn = warn;
  }

  read(cluster: string, kind: DocumentKind): Promise<unknown> {
    const path = this.#path(cluster, kind);
    return this.#serial.run(async () =>
      kind.mustBeKnown ? this.#readInPlace(path) : ((await readJsonFile(path, document, this.#warn))?.value ?? null),
    );
  }

  write(cluster: string, kind: DocumentKind, value: unknown): Promise<void> {
    return this.#serial.run(() => replaceOrHold(this.#path(cluster, kind), `${JSON.stringify({ value })}\n`));
  }

  close(): Promise<void> {
    return this.#serial.close(folderClosed);
  }

  async #readInPlace(path: string): Promise<unknown> {
    const file = await readStateFile(path);
    const content = file === null ? { value: null } : parseJson(file.text, document);
    if (content !== null) return content.value;
    if (!this.#reported.has(path))
      this.#warn(`${path} is damaged. What it held counts as unknown until it is replaced.`);
    this.#reported.add(path);
    return damagedDocument;
  }

  #path(cluster: string, { name, version }: DocumentKind): string {
    return join(this.#folder, safeName(cluster), `${name}.${version}.json`);
  }
}
