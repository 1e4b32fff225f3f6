/** Connection failures by error code: what happened, why, and what to do. */
export default {
  connect: {
    invalidUrl: {
      title: 'This is not a NATS WebSocket URL',
      why: 'The URL must start with ws:// or wss:// and contain no user or password, for example wss://nats.example.com:443.',
      next: 'Correct the URL. Use the port from the websocket block, not 4222.',
    },
    mixedContent: {
      title: 'The browser blocks unencrypted connections from this page',
      why: 'This page was loaded over HTTPS, so the browser does not allow ws://.',
      next: 'Use wss://, which requires a certificate in the websocket block.',
    },
    blockedByPolicy: {
      title: 'This console is not allowed to connect to that address',
      why: 'The address is not listed under connect-src in the Content Security Policy of this page.',
      next: 'Add the address to this installation’s config.json, from which its web server derives the policy. Then reload the page.',
    },
    unreachable: {
      title: 'Could not connect to {{url}}',
      why: 'The browser does not report the reason. Common causes: no websocket block in the server configuration, a wrong port, a firewall, an untrusted certificate, or a server that does not allow this page’s origin.',
      next: 'Check the host and port. For wss://, open the same address with https:// in a new tab to check the certificate. Allow this page in the server configuration:',
    },
    wrongPassword: {
      title: 'Authentication failed',
      why: 'The user, password, token or key is incorrect, or the user is not allowed to use WebSocket connections (allowed_connection_types).',
      next: 'Check the credentials. A system account user is defined like this:',
    },
    badCredentials: {
      title: 'These credentials cannot be read',
      why: 'A credentials file contains a JWT block and a seed block. A user seed starts with SU.',
      next: 'Paste the entire file exactly as nsc or nk wrote it.',
    },
    expiredCredentials: {
      title: 'These credentials have expired',
      why: 'The user JWT is past its expiry time.',
      next: 'Issue a new one, for example:',
    },
    notSystemAccount: {
      title: 'This user is not in the system account',
      why: 'The connection works, but servers respond to monitoring requests only from the system account or an account that imports them.',
      next: 'Sign in as a system account user:',
    },
    permissionsMissing: {
      title: 'This user lacks the required permissions',
      why: 'The server denied Conclave’s requests or the replies to them.',
      next: 'Allow the user at least these subjects, with the inbox prefix set on this page:',
    },
    inboxRefused: {
      title: 'This user needs a custom inbox prefix: enter it under Advanced',
      why: 'The server denied replies to the current inbox prefix. This user can receive them only under a different one.',
      next: 'Find the prefix in the user’s subscribe permissions. For _INBOX_ada.>, enter _INBOX_ada.',
    },
    jetstreamDisabled: {
      title: 'No server has JetStream enabled',
      why: 'The servers are responding, but none of them is in a JetStream meta group.',
      next: 'Enable JetStream in the server configuration:',
    },
    unreadable: {
      title: 'The server responses cannot be read',
      why: 'Authentication succeeded, but no JetStream response has a format that Conclave recognises. The servers may be much newer than Conclave, or a proxy may be altering the responses.',
      next: 'Check for a newer version of Conclave, and report the details above along with the server version.',
    },
    connectionLimit: {
      title: 'Connection limit reached',
      why: 'The server, account or user has reached its maximum number of connections.',
      next: 'Close this user’s other connections, or raise the limit:',
    },
    noReply: {
      title: 'Connected, but no server is responding',
      why: 'Authentication succeeded, but Conclave’s requests timed out.',
      next: 'If the server is busy or still starting, try again. Otherwise, the user lacks access to the system account:',
    },
    engineLost: {
      title: 'The background worker did not respond',
      why: 'The worker that holds the connection failed or could not be loaded.',
      next: 'Try again. If the problem persists, reload the page.',
    },
    unknown: {
      title: 'The connection failed',
      why: 'Conclave does not recognise the error from the server or the browser.',
      next: 'Check any details above and the server log, then try again.',
    },
  },
} as const;
