import { accountId } from '#domain/base/ids.ts';
import type { ServiceImport, SubjectMapping } from '#domain/replies/accounts.ts';
import type { AccountzReply } from '#domain/replies/servers.ts';
import { entries, field, fields, flag, list, text, named, nameOrNull, optional, rows } from './decode.ts';
import { systemFamily } from './family.ts';

/** `$SYS.REQ.SERVER.*.ACCOUNTZ` without an account in the request. */
export const accountzReply = systemFamily<AccountzReply>('ACCOUNTZ', (data, server) => ({
  server,
  systemAccount: optional(data, 'system_account', nameOrNull(accountId), null),
  accounts: rows(data, 'accounts', named(accountId)),
}));

/** The same for one account, of which only the subject mappings are read. */
export const accountMappingsReply = systemFamily<readonly SubjectMapping[]>('ACCOUNTZ', (data) =>
  optional(field(data, 'account_detail', fields), 'mappings', entries(subjectMapping), []),
);

function subjectMapping(source: string, value: unknown): SubjectMapping {
  return { source, destinations: list((one) => field(fields(one), 'subject', text))(value) };
}

/** The same, of which only the imported services are read. */
export const accountImportsReply = systemFamily<readonly ServiceImport[]>('ACCOUNTZ', (data) =>
  rows(field(data, 'account_detail', fields), 'imports', serviceImport).flat(),
);

function serviceImport(value: unknown): readonly ServiceImport[] {
  const entry = fields(value);
  if (optional(entry, 'type', text, '') !== 'service' || optional(entry, 'invalid', flag, false)) return [];
  const subject = field(entry, 'subject', text);
  const local = optional(entry, 'local_subject', text, null) ?? optional(entry, 'to', text, subject);
  return [{ account: field(entry, 'account', named(accountId)), subject, local }];
}
