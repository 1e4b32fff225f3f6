/** Why a frame shows no data, or less than it could. The keys are the error codes that its host is sent. */
export default {
  sentence: '{{title}}.',
  problem: {
    'no-host': {
      title: 'This page belongs inside another page',
      body: 'It gets its access from the console that embeds it. Open Conclave from that console.',
    },
    'host-silent': {
      title: 'Conclave is not embedded correctly',
      body: 'The page around it did not respond within 10 seconds. Reload the page. If this persists, its developers need to load the SDK, or respond to hello with init.',
    },
    'foreign-origin': {
      title: 'This site may not embed Conclave',
      body: 'To allow it, Conclave’s administrator adds {{detail}} to embed.origins in config.json.',
    },
    'nested-frame': {
      title: 'The page around Conclave is itself in a frame',
      body: 'Open that page in a tab of its own. Otherwise, every site around it must be listed in embed.origins in config.json.',
    },
    'host-too-old': {
      title: 'This page is too old for this Conclave',
      body: 'It uses version {{detail}} of the embedding protocol, which Conclave does not support. Its developers need to update conclave-embed.js.',
    },
    'host-too-new': {
      title: 'This Conclave is too old for this page',
      body: 'The page uses version {{detail}} of the embedding protocol. Conclave’s administrator needs to upgrade it.',
    },
    'bad-config': {
      title: 'The settings for this frame are not valid',
      body: 'The developers of the page around it need to check the types of scopes, route, chrome, autoHeight and servers.',
    },
    'server-not-listed': {
      title: 'This server is not on Conclave’s list',
      body: 'The page asked for a server that is not under servers in config.json, so no token was requested. Conclave’s administrator can add it.',
    },
    'no-servers': {
      title: 'No server is configured',
      body: 'Conclave’s administrator needs to list the cluster under servers in config.json.',
    },
    'load-failed': {
      title: 'Conclave could not be loaded',
      body: 'One of its files is unavailable, or its config.json has an error. Reload, and contact its administrator if this persists.',
    },
    'token-timeout': {
      title: 'Waiting for access',
      body: 'The page around this frame has not provided a token. Conclave keeps asking. Reload the page if this persists.',
    },
    'token-denied': {
      title: 'You do not have access',
      body: 'The page around this frame declined to provide a token. Ask your administrator for access.',
    },
    'token-unavailable': {
      title: 'Access is temporarily unavailable',
      body: 'The page around this frame could not get a token. Conclave tries again automatically.',
    },
    'login-required': {
      title: 'Sign in again',
      body: 'Your session in the page around this frame has ended. Sign in there to continue.',
    },
    'token-expired': {
      title: 'Your access has expired',
      body: 'Conclave is asking for a new token. Reload the page if this persists.',
    },
    'token-revoked': {
      title: 'Your access was revoked',
      body: 'The data has been removed from this page. Ask your administrator if you still need access.',
    },
    'token-refused': {
      title: 'The token was not accepted',
      body: 'It may be for another cluster, or from before a restart. Conclave is asking for a new one. Contact your administrator if this persists.',
    },
    'token-wrong-key': {
      title: 'The token is for another key',
      body: 'The back end that issues it must use the userPublicKey of the request as the JWT’s subject. Contact your administrator.',
    },
    'token-wrong-kind': {
      title: 'The token is of the wrong kind',
      body: 'This Conclave connects to the NATS servers directly and needs a NATS JWT or token, not a token of the service. Contact your administrator.',
      body_service:
        'This Conclave needs a token issued by its service, not a NATS credential. Contact your administrator.',
    },
    'token-other-holder': {
      title: 'The new token is for someone else',
      body: 'A renewal must be for the same person, role and account. Reload the page to continue as the other person.',
    },
    'permissions-missing': {
      title: 'This user may not list its streams',
      body: 'The NATS user in the token lacks permissions for the JetStream API of its account. Ask your administrator to grant them.',
    },
    'websocket-failed': {
      title: 'No NATS server accepted the connection',
      body: 'Either the servers cannot be reached, or allowed_origins in their websocket block lacks {{origin}}. Browsers do not say which. Conclave tries again automatically.',
    },
    'websocket-blocked': {
      title: 'The browser blocked the connection',
      body: 'Either connect-src in the Content Security Policy of {{origin}} lacks the NATS servers’ addresses, or these use ws:// although the page uses HTTPS. Contact your administrator.',
    },
    'connection-limit': {
      title: 'The connection limit has been reached',
      body: 'Your account or the server accepts no more connections. Close this page in other tabs, or ask your administrator to raise the limit. Conclave tries again automatically.',
    },
    unreachable: {
      title: 'The cluster cannot be reached',
      body: 'This does not mean that it is down. Conclave tries again automatically; check your network if this persists.',
    },
    'signed-out': {
      title: 'You are signed out',
      body: 'The data has been removed from this frame. Reload the page to sign in again.',
    },
    'storage-blocked': {
      title: 'Preferences are not saved',
      body: 'The browser blocks storage for embedded sites. Everything else works. To keep your choice of columns, allow third-party data for {{origin}}.',
    },
    'too-narrow': {
      title: 'Too narrow',
      body: 'Conclave needs a width of {{width}} px. Widen the window or the panel.',
    },
    'bad-route': {
      title: 'That page does not exist',
      body: 'The link is not to one of Conclave’s pages, so this page is shown instead.',
    },
    'new-build': {
      title: 'Conclave has been updated',
      body: 'This frame reloads automatically as soon as nothing is in progress.',
    },
  },
} as const;
