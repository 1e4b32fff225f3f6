import type { Family } from './decoded.ts';
import { systemFamily } from './family.ts';
import { writeJson } from './write-json.ts';

/**
 * The user and password in a URL. Servers leave them out of their own fields, but not out of tags and metadata. A password
 * may hold any character, so this takes all up to the last `@` of the word, at the price of a path with one.
 */
const userInfo = /(?<=:\/\/)(?:[^\s"\\]|\\.){1,4096}@/g;

/** A monitoring reply as indented JSON, for a person to read. */
export function rawReply(name: string): Family<string> {
  return systemFamily(name, (data) => writeJson(data, 2).replace(userInfo, '[REDACTED]@'));
}
