import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';

const algorithm = 'aes-256-gcm';
const ivLength = 12;
const authTagLength = 16;

/** `secret` must be random, not a password. */
export function encrypt(text: string, secret: string): string {
  const iv = randomBytes(ivLength);
  const cipher = createCipheriv(algorithm, keyOf(secret), iv, { authTagLength });
  return Buffer.concat([iv, cipher.update(text), cipher.final(), cipher.getAuthTag()]).toString('base64url');
}

/** `null`: it was changed, or encrypted with another secret. */
export function decrypt(encrypted: string, secret: string): string | null {
  const bytes = Buffer.from(encrypted, 'base64url');
  try {
    const cipher = createDecipheriv(algorithm, keyOf(secret), bytes.subarray(0, ivLength), { authTagLength });
    cipher.setAuthTag(bytes.subarray(-authTagLength));
    return Buffer.concat([cipher.update(bytes.subarray(ivLength, -authTagLength)), cipher.final()]).toString();
  } catch {
    return null;
  }
}

/** Not the plain hash, which is the name of the secret's file. */
function keyOf(secret: string): Buffer {
  return createHmac('sha256', secret).update('conclave cipher').digest();
}
