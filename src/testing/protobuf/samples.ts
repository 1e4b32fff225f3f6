/**
 * Schemas, and messages of them by another implementation. `shop.binpb` is what `protoc --include_imports` makes of the
 * `.proto` files. Google's Protobuf 7.37 for Python has written `messages.json` with that set: each message's bytes by
 * `SerializeToString`, and its JSON by `MessageToDict`.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';

export const samplePath = (name: string) => fileURLToPath(new URL(name, import.meta.url));

export const protoNames = ['shop/order.proto', 'shop/common/money.proto', 'shop/legacy.proto', 'shop/edition.proto'];

/** As a browser gives it to a page, without its folder. */
export const sampleFile = (name: string) => new File([readFileSync(samplePath(name))], basename(name));

export const sampleMessages = (
  JSON.parse(readFileSync(samplePath('messages.json'), 'utf8')) as { type: string; bytes: string; json: unknown }[]
).map((one) => ({ ...one, bytes: new Uint8Array(Buffer.from(one.bytes, 'base64')) }));
