import type { InstallationConfig } from './config.ts';

/** An error in `config.json`. Each has its own message. */
export type ConfigFault = FileFault | ConfigFieldFault;

/** The file cannot be read. */
export type FileFault =
  /** No response; a timeout; an HTML page, such as a proxy's sign-in page; an empty file; no text; not an object. */
  | { readonly kind: 'unreachable' | 'late' | 'page' | 'empty' | 'notUnicode' | 'noObject' }
  | { readonly kind: 'status'; readonly status: number }
  /** Some JSON parsers tolerate these, but browsers do not. */
  | { readonly kind: 'comment' | 'trailingComma'; readonly line: number }
  /** `detail`: the browser's error message. */
  | { readonly kind: 'noJson'; readonly detail: string };

/** One field is invalid. `field`: its path, such as `servers.0.urls`; `part`: the setting that it belongs to. */
export type ConfigFieldFault =
  | { readonly kind: 'wrong' | 'missing'; readonly field: string; readonly part: keyof InstallationConfig }
  /** An unknown field: harmless, or possibly a misspelt audit setting. */
  | { readonly kind: 'unknown' | 'maybeAudit'; readonly field: string };
