import type { FileReferences } from '#engine/codec.ts';
import type { FileMessage, FileRange, UnreadableMessage } from '#engine/protocol.ts';
import { askService } from '#state/service/service-request.ts';

/** The files that this page has mentioned on one socket. Each is kept until the service releases it. */
export class OfferedFiles implements FileReferences {
  readonly #files = new Map<number, Blob>();
  #last = 0;

  /** `closed`: aborted when the socket closes. */
  constructor(
    private readonly post: (message: UnreadableMessage) => void,
    private readonly closed: AbortSignal,
  ) {}

  rangeOf(value: object): FileRange | null {
    if (!(value instanceof Blob)) return null;
    this.#last += 1;
    this.#files.set(this.#last, value);
    return { file: this.#last, start: 0, end: value.size };
  }

  fileAt({ file, start, end }: FileRange): Blob {
    const content = this.#files.get(file);
    if (content === undefined) throw new Error('no such file');
    return content.slice(start, end);
  }

  receive(message: FileMessage): void {
    if (message.type === 'release') this.#files.delete(message.file);
    else {
      const { range, address } = message;
      this.#send(range, address).catch(() => this.post({ type: 'unreadable', address }));
    }
  }

  async #send(range: FileRange, address: string): Promise<void> {
    const request = { method: 'PUT', body: this.fileAt(range), signal: this.closed };
    const response = await askService(address, request);
    if (!response.ok) throw new Error('refused');
  }
}
