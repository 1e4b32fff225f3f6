import { shellArgument } from '#domain/base/shell.ts';
import { isAccountLimit, type ConnectProblemCode } from '#domain/session/access/errors.ts';
import { nscSystemAccountLookup } from '#domain/session/access/snippet.ts';

/** What is known about this page and the connection attempt. */
export interface PageFacts {
  /** The page's origin, as the browser sends it to the server. */
  readonly origin: string;
  /** The page was served over HTTPS, so the listener needs a certificate. */
  readonly secure: boolean;
  readonly inboxPrefix: string | null;
  /** The first URL tried. */
  readonly url: string;
  /**
   * The credentials are for operator mode, where accounts and users are signed and cannot be defined in a configuration
   * file.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jwt.go#L95
   */
  readonly signed: boolean;
}

/** Returns a configuration snippet that fixes the problem; `null` if none would. */
export function problemConfig(code: ConnectProblemCode, page: PageFacts, detail: string | null = null): string | null {
  switch (code) {
    case 'unreachable':
      return websocket(page);
    case 'mixedContent':
      return websocket({ ...page, secure: true });
    case 'blockedByPolicy':
      return `{\n  "servers": [{ "name": "my cluster", "urls": [${JSON.stringify(page.url)}] }]\n}`;
    case 'expiredCredentials':
      return 'nsc edit user --account ACCOUNT --name USER --expiry 30d\nnsc generate creds --account ACCOUNT --name USER';
    case 'permissionsMissing':
      return (page.signed ? signedPermissions : permissions)(page.inboxPrefix ?? '_INBOX');
    case 'jetstreamDisabled':
      return 'jetstream {\n  store_dir: /var/lib/nats\n}';
    case 'connectionLimit':
      if (!isAccountLimit(detail)) return 'max_connections: 65536';
      return page.signed
        ? 'nsc edit account --name ACCOUNT --conns -1\nnsc push --account ACCOUNT'
        : "# In the block of this user's account.\nlimits { max_connections: 1000 }";
    case 'wrongPassword':
    case 'notSystemAccount':
    case 'listDenied':
    case 'noReply':
    case 'invalidUrl':
    case 'badCredentials':
    case 'inboxRefused':
    case 'unreadable':
    case 'engineLost':
    case 'unknown':
      return null;
  }
}

function websocket({ origin, secure, url }: PageFacts): string {
  const port = URL.parse(url)?.port || (url.startsWith('ws:') && !secure ? '80' : '443');
  const tls = secure
    ? '  tls {\n    cert_file: /etc/nats/server.crt\n    key_file: /etc/nats/server.key\n  }'
    : '  no_tls: true  # only on loopback or behind a proxy that encrypts';
  return `# Needs a restart: a reload is not enough.
websocket {
  port: ${port}
${tls}
  compression: true
  allowed_origins: [${JSON.stringify(origin)}]
}`;
}

const newCreds = 'nsc generate creds --account "$SYS" --name admin';

/** Permissions for reading and events only. */
function permissions(inbox: string): string {
  return `# Add these to the user's allow lists: what a list omits is denied.
permissions {
  publish: {
    allow: ["$SYS.REQ.SERVER.*.*", "$SYS.REQ.ACCOUNT.*.JSZ", "$SYS.REQ.USER.INFO"]
  }
  subscribe: {
    allow: ["${inbox}.>", "$SYS.SERVER.*.STATSZ", "$SYS.SERVER.*.SHUTDOWN",
            "$SYS.SERVER.*.LAMEDUCK", "$JS.EVENT.ADVISORY.>"]
  }
}`;
}

function signedPermissions(inbox: string): string {
  return `${nscSystemAccountLookup}
nsc edit user --account "$SYS" --name admin \\
  --allow-pub '$SYS.REQ.SERVER.*.*,$SYS.REQ.ACCOUNT.*.JSZ,$SYS.REQ.USER.INFO' \\
  --allow-sub ${shellArgument(`${inbox}.>`)} \\
  --allow-sub '$SYS.SERVER.*.STATSZ,$SYS.SERVER.*.SHUTDOWN,$SYS.SERVER.*.LAMEDUCK,$JS.EVENT.ADVISORY.>'
${newCreds}`;
}
