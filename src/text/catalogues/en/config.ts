/** Errors in `config.json` and their consequences. */
export default {
  locked: 'Read-only: config.json is invalid or could not be loaded',
  lockedBody:
    'The file may require changes to be audited, so changes are disabled until it is fixed. Conclave checks it again every 10 s.',
  unknownFields: 'config.json contains unknown fields',
  changed: 'config.json is now valid and sets how accounts are accessed',
  changedBody: 'Sign in again to make changes.',
  unreachable: 'The web server did not respond to the request for the file.',
  late: 'The web server did not send the file within 5 s.',
  status: 'The web server returned status {{status}} instead of the file. If there is no file, it must return 404.',
  page: 'The web server returned a web page instead of the file, possibly a proxy’s sign-in page. If there is no file, it must return 404.',
  empty: 'The file is empty. If there are no settings, it must contain {}.',
  notUnicode: 'The file is neither UTF-8 nor UTF-16 with a byte order mark. Save it as UTF-8.',
  noObject: 'The file must contain a single JSON object.',
  comment: 'Line {{line}} has a comment. JSON does not allow comments.',
  trailingComma: 'Line {{line}} has a trailing comma. JSON does not allow a comma before a closing bracket.',
  noJson: 'The file is not valid JSON: {{detail}}.',
  wrong: '"{{field}}" is invalid.',
  missing: '"{{field}}" is missing.',
  unknown: '"{{field}}" is ignored.',
  maybeAudit:
    '"{{field}}" is not a known field. If you meant "audit", use that name at the top level. Otherwise, remove it.',
  form: {
    servers: '"servers" must be a list such as [{ "name": "Production", "urls": ["wss://nats.example.com"] }].',
    labels: 'A label has a "cluster", a "text" and a "colour": violet, pink, blue, green or grey.',
    accountPrefix: 'The value must be a string such as "{account}.$JS.API".',
    audit:
      '"audit" must be an object such as { "policy": "required" }. The policy can also be "best-effort" or "off", and "subject" is optional.',
    pollBudget:
      '"kibPerSecond" and "storedKibPerMinute" must be numbers of at least 64, and "timePercent" a number from 1 to 100.',
    thresholds:
      'A threshold is a number such as 1000, a share such as "90%" or a duration such as "5m", as its default is.',
    allowWriting: 'The value must be true or false, without quotes.',
    streaming:
      '"streaming" must be a list such as [{ "name": "Orders", "urls": ["wss://stan.example.com"], "monitors": ["https://stan-0.example.com:8222"] }]. Each name is used once, no address contains credentials, and a monitoring address has no path.',
    embed:
      '"embed" must be an object such as { "origins": ["https://cloud.example.com"] }. Each origin is exact and in lower case, with no wildcard, path, final "/" or default port. Plain HTTP is only for localhost and 127.0.0.1.',
  },
} as const;
