import type { Person } from '#domain/session/access/roles.ts';

/** What a person's downloads, pages and tokens are kept under. Two accounts may each have a person of the same name. */
export function holderKey({ name, account }: Person): string {
  return JSON.stringify([name, account]);
}

/** The same for two admissions only if name, role, account and scopes are. */
export function rightsKey({ name, role, account, scopes }: Person): string {
  return JSON.stringify([name, role, account, scopes?.toSorted()]);
}

/** An account's name becomes part of subjects, and of lines in the files of people. */
export function isAccountName(name: string): boolean {
  return /^[^\p{C}\s:*>]{1,256}$/u.test(name);
}

export const accountRule = 'An account\'s name has up to 256 characters, and no spaces, ":", "*" or ">".';
