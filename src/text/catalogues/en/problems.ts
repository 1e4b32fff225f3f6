/** Connection failures by error code: what happened, why, and what to do. */
export default {
  connect: {
    invalidUrl: {
      title: 'This is not a NATS WebSocket URL',
      title_service: 'This is not the URL of a NATS server',
      why: 'The URL must start with ws:// or wss:// and contain no user or password, for example wss://nats.example.com:443.',
      why_service: 'The URL must start with nats://, tls://, ws:// or wss://.',
      next: 'Correct the URL. Use the port from the websocket block, not 4222.',
      next_service: 'Correct it and restart the service.',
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
      why: 'The browser does not say why.',
      why_service: 'The connection could not be opened, or it was closed.',
      next: 'Check the host and port, and for wss:// the certificate, by opening the address with https://. The server needs a websocket block that allows this page.',
      next_service: 'Check the server and the network between it and the service.',
    },
    wrongPassword: {
      title: 'Authentication failed',
      why: 'The user, password, token or key is incorrect, or the user is not allowed to use WebSocket connections (allowed_connection_types). An auth callout that is down has the same effect.',
      why_service:
        'The user, password, token or key is incorrect, or the user may not use this type of connection (allowed_connection_types). An auth callout that is down has the same effect.',
      next: 'Check the credentials. Any user that works with the nats CLI will do, if it may use WebSocket. A user in auth_users needs no callout.',
      next_service: 'Correct the service’s context or credentials file. A user in auth_users needs no callout.',
    },
    badCredentials: {
      title: 'These credentials cannot be read',
      why: 'A credentials file contains a JWT block and a seed block. A user seed starts with SU.',
      next: 'Paste the entire file exactly as nsc or nk wrote it.',
      next_service: 'Replace the file with one exactly as nsc or nk wrote it.',
    },
    expiredCredentials: {
      title: 'These credentials have expired',
      why: 'The user JWT is past its expiry time.',
      next: 'Issue a new one, for example:',
      next_service: 'Issue a new one and replace the service’s credentials file.',
    },
    notSystemAccount: {
      title: 'JetStream is not available to this user',
      why: 'The connection works, but JetStream is off for the server or for this account, or is in another domain.',
      next: 'Sign in as a user for whom nats stream ls works, or as a system user.',
      next_service: 'Give the service a context with which nats stream ls works.',
    },
    listDenied: {
      title: 'This user may not list streams',
      why: 'Its permissions do not include STREAM.LIST.',
      next: 'Allow it to publish to $JS.API.>, or sign in as another user.',
      next_service: 'Allow it to publish to $JS.API.>, or give the service another user.',
    },
    permissionsMissing: {
      title: 'This user lacks the required permissions',
      why: 'The server denied Conclave’s requests or the replies to them.',
      next: 'Allow the user at least these subjects, with the inbox prefix set on this page:',
      next_service:
        'Allow the user to publish to $SYS.REQ.> and to subscribe to its inbox, $SYS.SERVER.> and $JS.EVENT.ADVISORY.>.',
    },
    inboxRefused: {
      title: 'This user needs a custom inbox prefix: enter it under Advanced',
      title_service: 'This user needs a custom inbox prefix',
      why: 'The server denied replies to the current inbox prefix. This user can receive them only under a different one.',
      next: 'Find the prefix in the user’s subscribe permissions. For _INBOX_ada.>, enter _INBOX_ada.',
      next_service:
        'Find the prefix in the user’s subscribe permissions, and restart the service with it as --inbox-prefix.',
    },
    jetstreamDisabled: {
      title: 'No server has JetStream enabled',
      why: 'The servers are responding, but none of them is in a JetStream meta group.',
      next: 'Enable JetStream in the server configuration:',
      next_service: 'Enable JetStream in the server configuration.',
    },
    unreadable: {
      title: 'The server responses cannot be read',
      why: 'Authentication succeeded, but no JetStream response has a format that Conclave recognises. The servers may be much newer than Conclave, or a proxy may be altering the responses.',
      next: 'Check for a newer version of Conclave, and report the details above along with the server version.',
      next_service:
        'Check for a newer version of Conclave, and report the service’s output along with the server version.',
    },
    connectionLimit: {
      title: 'Connection limit reached',
      why: 'The server, account or user has reached its maximum number of connections.',
      next: 'Close this user’s other connections, or raise the limit:',
      next_service: 'Close this user’s other connections, or raise the limit.',
    },
    noReply: {
      title: 'Connected, but no server is responding',
      why: 'Conclave’s requests timed out, or its sign-in did, as when an auth callout is down.',
      next: 'If the server is busy or still starting, try again. Otherwise, check the user’s permissions.',
      next_service:
        'Wait if the servers are busy or still starting. Otherwise, check that the user has access to the system account.',
    },
    engineLost: {
      title: 'The background worker did not respond',
      why: 'The worker that holds the connection failed or could not be loaded.',
      next: 'Try again. If the problem persists, reload the page.',
    },
    portClosed: {
      title: 'Nothing listens at {{url}}',
      why: 'The host refused the connection.',
      next: 'Check that the server is running and that the port is its client port.',
    },
    unknownHost: {
      title: 'The host name of {{url}} is unknown',
      why: 'The machine that runs the service cannot resolve it.',
      next: 'Check the name and the DNS of that machine.',
    },
    timedOut: {
      title: '{{url}} did not respond in time',
      why: 'A firewall may drop the connection, or the server may be frozen.',
      next: 'Check the server and the network between it and the service.',
    },
    notClientPort: {
      title: '{{url}} is not a port for NATS clients',
      why: 'Something else listens there, such as monitoring or routes.',
      next: 'Restart the service with the client port, 4222 by default.',
    },
    tlsNotOffered: {
      title: '{{url}} does not offer TLS',
      why: 'The service is set up for TLS, so it sent no credentials.',
      next: 'Enable TLS on the server.',
    },
    handshakeFirst: {
      title: '{{url}} expects the TLS handshake first',
      why: 'The server has handshake_first in its tls block.',
      next: 'Set tls_first in the context, or restart the service with --tlsfirst.',
    },
    handshakeNotFirst: {
      title: '{{url}} does not accept the TLS handshake first',
      why: 'The server has no handshake_first in its tls block.',
      next: 'Remove tls_first from the context, or restart the service without --tlsfirst.',
    },
    unknownCa: {
      title: 'The certificate of {{url}} is not trusted',
      why: 'The service does not know the CA that issued it.',
      next: 'Add that CA to the CA file of the service.',
    },
    selfSigned: {
      title: 'The certificate of {{url}} counts as self-signed',
      why: 'It is self-signed, or has the same subject as its CA.',
      next: 'Add the server’s own certificate to the CA file of the service.',
    },
    certificateUnfit: {
      title: 'The certificate of {{url}} is not valid for a server',
      why: 'It is for another purpose, or its CA may not issue it.',
      next: 'Issue a certificate that allows server authentication.',
    },
    certificateName: {
      title: 'The certificate of {{url}} is for another name',
      why: 'It does not list the host name that the service connects to.',
      next: 'Issue a certificate that includes this name.',
    },
    certificateDates: {
      title: 'The certificate of {{url}} is not valid at this time',
      why: 'It has expired or is not valid yet.',
      next: 'Renew it, or correct the clock of the machine that runs the service.',
    },
    clientCertificateMissing: {
      title: '{{url}} requires a client certificate',
      why: 'The service has none.',
      next: 'Set cert and key in the context, or restart the service with --tlscert and --tlskey.',
    },
    clientCertificateRejected: {
      title: '{{url}} rejected the client certificate',
      why: 'It has expired, or the server does not trust its CA.',
      next: 'Replace the certificate and its key. The service reads them again automatically.',
    },
    credentialsNotYetValid: {
      title: 'These credentials are not valid yet',
      why: 'The user JWT starts in the future. The clocks may differ.',
      next: 'Wait, or correct the clocks and issue new credentials.',
    },
    unsupportedSeed: {
      title: 'ML-DSA seeds are not supported',
      why: 'Conclave signs only with Ed25519 keys.',
      next: 'Use a user with an Ed25519 key. Its account may keep an ML-DSA key.',
    },
    fileUnusable: {
      title: 'The service cannot use one of its files',
      why: 'Its context, credentials or certificates are missing, damaged or for other servers.',
      next: 'Restore the file. The service reads it again automatically.',
    },
    unknown: {
      title: 'The connection failed',
      why: 'Conclave does not recognise the error from the server or the browser.',
      why_service: 'Conclave does not recognise the error.',
      next: 'Check any details above and the server log, then try again.',
      next_service: 'Check the service’s output and the server log.',
    },
  },
} as const;
