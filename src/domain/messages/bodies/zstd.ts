/** A zstd frame header (RFC 8878, 3.1.1). */
interface ZstdFrame {
  /** Header size in bytes. */
  readonly length: number;
  /** Bytes that the decoder must allocate for the frame. */
  readonly window: number;
  readonly hasChecksum: boolean;
}

/** The maximum decompressed block size; the window size limits it too. */
const maxBlockBytes = 128 * 1024;
/** Caps the total bytes moved: `fzstd` moves the whole window for each block, and a block can be just three bytes. */
const maxMovedBytes = 8 * 2 ** 30;

/** Returns `null` if no frame starts there or its header is truncated. */
export function zstdFrame(body: Uint8Array, at = 0): ZstdFrame | null {
  if (body.length < at + 6 || uint32At(body, at) !== 0xfd2fb528) return null;
  const view = viewOf(body);
  const descriptor = view.getUint8(at + 4);
  const isSingle = (descriptor & 0x20) !== 0;
  const dictionary = [0, 1, 2, 4][descriptor & 3] ?? 0;
  const sizeAt = at + (isSingle ? 5 : 6) + dictionary;
  const sizeBytes = [isSingle ? 1 : 0, 2, 4, 8][descriptor >> 6] ?? 0;
  if (body.length < sizeAt + sizeBytes) return null;
  const window = isSingle ? contentSize(view, sizeAt, sizeBytes) : windowSize(view.getUint8(at + 5));
  return { length: sizeAt + sizeBytes - at, window, hasChecksum: (descriptor & 4) !== 0 };
}

/**
 * Yields the end offset of each block, so that the caller can stop decompressing after any of them. Stops early on
 * malformed input, a window larger than `maxWindow`, or an excessive number of blocks.
 */
export function* zstdParts(body: Uint8Array, maxWindow: number): Generator<number, void> {
  let moved = 0;
  for (let at = 0; at < body.length;) {
    const skipped = skippable(body, at);
    const frame = skipped === null ? zstdFrame(body, at) : null;
    if (skipped === null && (frame === null || frame.window > maxWindow)) return;
    at = skipped ?? at + (frame?.length ?? 0);
    for (let isOpen = frame !== null; frame !== null && isOpen;) {
      const block = blockAt(body, at, frame);
      moved += frame.window;
      if (block === null || moved > maxMovedBytes) return;
      isOpen = !block.isLast;
      at = block.end;
      if (at <= body.length) yield at;
    }
    if (at > body.length) return;
    if (frame === null) yield at;
  }
}

/** Returns `null` for an invalid block type or size. The last block includes the checksum. */
function blockAt(body: Uint8Array, at: number, { window, hasChecksum }: ZstdFrame) {
  if (body.length < at + 3) return null;
  const header = (body[at] ?? 0) | ((body[at + 1] ?? 0) << 8) | ((body[at + 2] ?? 0) << 16);
  const [isLast, kind, size] = [(header & 1) === 1, (header >> 1) & 3, header >> 3];
  if (kind === 3 || size > Math.min(window, maxBlockBytes)) return null;
  const isRun = kind === 1;
  return { isLast, end: at + 3 + (isRun ? 1 : size) + (isLast && hasChecksum ? 4 : 0) };
}

/** The end of a skippable frame (3.1.2); `null` if none starts there. */
function skippable(body: Uint8Array, at: number): number | null {
  if (body.length < at + 8 || uint32At(body, at) >>> 4 !== 0x184d2a5) return null;
  return at + 8 + uint32At(body, at + 4);
}

function windowSize(descriptor: number): number {
  const base = 2 ** (10 + (descriptor >> 3));
  return base + (base / 8) * (descriptor & 7);
}

function contentSize(view: DataView, at: number, bytes: number): number {
  if (bytes === 1) return view.getUint8(at);
  if (bytes === 2) return view.getUint16(at, true) + 256;
  return bytes === 4 ? view.getUint32(at, true) : Number(view.getBigUint64(at, true));
}

function uint32At(body: Uint8Array, at: number): number {
  return viewOf(body).getUint32(at, true);
}

function viewOf(body: Uint8Array): DataView {
  return new DataView(body.buffer, body.byteOffset, body.byteLength);
}
