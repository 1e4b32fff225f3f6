import { join } from 'node:path';
import * as v from 'valibot';
import type { DocumentKind, DocumentStore } from '../../engine/storage/document-store';
import { Serial } from '../../lib/serial';
import { folderClosed } from './files';
import { readJsonFile } from './json-file';
import { replaceOrHold } from './replace-file';
import { safeName } from './safe-name';

/** Keeps each document in a file of its own, in a folder for each cluster. */
export class FileDocumentStore implements DocumentStore {
  readonly #folder: string;
  readonly #warn: (text: string) => void;
  readonly #serial = new Serial();

  constructor(folder: string, warn: (text: string) => void) {
    this.#folder = folder;
    this.#warn = warn;
  }

  read(cluster: string, kind: DocumentKind): Promise<unknown> {
    const document = v.object({ value: v.unknown() });
    return this.#serial.run(
      async () => (await readJsonFile(this.#path(cluster, kind), document, this.#warn))?.value ?? null,
    );
  }

  write(cluster: string, kind: DocumentKind, value: unknown): Promise<void> {
    return this.#serial.run(() => replaceOrHold(this.#path(cluster, kind), `${JSON.stringify({ value })}\n`));
  }

  close(): Promise<void> {
    return this.#serial.close(folderClosed);
  }

  #path(cluster: string, { name, version }: DocumentKind): string {
    return join(this.#folder, safeName(cluster), `${name}.${version}.json`);
  }
}
