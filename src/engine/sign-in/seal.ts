import type { ConnectRequest, SealedCredentials } from '#contract/features/sign-in.ts';
import { isRecord } from '#lib/is-record.ts';
import { Serial } from '#lib/serial.ts';
import type { KeyStore } from './key-store.ts';

const algorithm = 'AES-GCM';
/** Bytes. The IV is random for each seal, so it is never reused with a key. */
const ivLength = 12;
/** Seals take turns, or each would create a key and replace the other's. */
const keyTurns = new Serial();

/** Encrypts a connect request so that only an engine of this origin can decrypt it. */
export async function seal(keys: KeyStore, keyName: string, request: ConnectRequest): Promise<SealedCredentials> {
  const key = await keyTurns.run(async () => (await keys.load(keyName)) ?? newKey(keys, keyName));
  const iv = crypto.getRandomValues(new Uint8Array(ivLength));
  const plain = new TextEncoder().encode(JSON.stringify(request));
  return { keyName, iv, data: new Uint8Array(await crypto.subtle.encrypt({ name: algorithm, iv }, key, plain)) };
}

/** `null`: the key is gone, or the data was not sealed with it. */
export async function unseal(keys: KeyStore, sealed: SealedCredentials): Promise<ConnectRequest | null> {
  const key = await keys.load(sealed.keyName);
  if (!key) return null;
  try {
    const iv = new Uint8Array(sealed.iv);
    const plain = await crypto.subtle.decrypt({ name: algorithm, iv }, key, new Uint8Array(sealed.data));
    const request: unknown = JSON.parse(new TextDecoder().decode(plain));
    return isConnectRequest(request) ? request : null;
  } catch {
    return null;
  }
}

/**
 * The encryption is authenticated, so whatever decrypts was produced by `seal`, possibly in another version of this
 * app.
 */
function isConnectRequest(value: unknown): value is ConnectRequest {
  return isRecord(value) && 'urls' in value && 'credentials' in value && 'accountPrefix' in value;
}

async function newKey(keys: KeyStore, name: string): Promise<CryptoKey> {
  const key = await crypto.subtle.generateKey({ name: algorithm, length: 256 }, false, ['encrypt', 'decrypt']);
  await keys.save(name, key);
  return key;
}
