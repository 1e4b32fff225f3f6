import { sha256 } from '../sha256';

/** Eight hex digits, which keep names apart that another system's rules would make the same. */
export function shortHash(text: string): string {
  return [...sha256(text).subarray(0, 4)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
