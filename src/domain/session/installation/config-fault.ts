import type { InstallationConfig } from './config';

/** What is wrong with `config.json`; the page has words for each. */
export type ConfigFault = FileFault | ConfigFieldFault;

/** The file cannot be read. */
export type FileFault =
  /** No answer, or none in time; a page of somebody else, as of a proxy that wants a login; nothing; no object. */
  | { readonly kind: 'unreachable' | 'late' | 'page' | 'empty' | 'noObject' }
  | { readonly kind: 'status'; readonly status: number }
  /** Other readers of JSON forgive these, browsers do not. */
  | { readonly kind: 'comment' | 'trailingComma'; readonly line: number }
  /** `detail`: in the browser's words. */
  | { readonly kind: 'noJson'; readonly detail: string };

/** One field cannot be read. `field`: its path, such as `servers.0.urls`; `part`: the setting that it belongs to. */
export type ConfigFieldFault =
  | { readonly kind: 'wrong' | 'missing'; readonly field: string; readonly part: keyof InstallationConfig }
  /** Nobody knows it: harmless, or perhaps the audit under another name. */
  | { readonly kind: 'unknown' | 'maybeAudit'; readonly field: string };
