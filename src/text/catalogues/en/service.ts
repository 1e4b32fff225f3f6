/** The screens and banners of a page that uses the Conclave service. */
export default {
  title: 'Conclave service',
  lead: 'This page shows a cluster through the Conclave service, which holds the connection and the credentials.',
  denial: {
    notSignedIn: {
      title: 'This browser is not signed in',
      body: 'The service admits only browsers that have opened one of its one-time addresses.',
    },
    codeRejected: {
      title: 'This address has been used or has expired',
      body: 'A one-time address signs in one browser, and is valid for a day.',
    },
    signedOut: {
      title: 'You have signed out',
      body: 'All tabs of this browser are signed out. The service stays connected to the cluster.',
    },
    ended: {
      title: 'This browser is no longer signed in',
      body: 'You signed out in another tab, or the sign-in has expired.',
    },
    withdrawn: {
      title: 'This browser is no longer signed in',
      body: 'The password or token that it signed in with was changed or removed.',
    },
    unreadable: {
      title: 'The service cannot read who is let in',
      body: 'Its file of passwords, tokens or roles is missing or has an error, and its output says which. This page continues when the file is corrected.',
    },
    noRole: {
      title: 'You have no role in this service',
      body: 'You are signed in as {{name}}. Ask whoever runs the service to add you or one of your groups to its roles file. This page then continues automatically.',
    },
    noIdentity: {
      title: 'The proxy did not say who you are',
      body: 'This service lets in the people whom its proxy names. Whoever runs it should check that the proxy sends the header of --auth-header, from an address in --proxy-from.',
    },
    badIdentity: {
      title: 'The proxy did not name one person',
      body: 'Its identity header is repeated or holds no valid name. The proxy must replace that header, not add to it.',
    },
    noRoleHere: {
      title: 'You have no role in this cluster',
      body: 'You are signed in as {{name}}, and can open these:',
    },
    providerDown: {
      title: 'The service cannot use the identity provider',
      body: 'Its log says why. The other ways to sign in still work. If you were signed in, this page continues when the provider is back.',
    },
    providerRefused: {
      title: 'Single sign-on did not succeed',
      body: 'It was cancelled, took too long or was refused. Try again. If it keeps failing, the service’s log says why.',
    },
    providerEnded: {
      title: 'The identity provider has ended your sign-in',
      body: 'Your session there has expired, or your access was withdrawn.',
    },
    proxyEnded: {
      title: 'The proxy no longer lets this browser through',
      body: 'Your sign-in with the proxy in front of the service has probably expired.',
    },
  },
  signInAgain: 'Sign in again',
  forOwner: 'If you run this service',
  form: {
    method: 'How to sign in',
    with: { password: 'With a password', token: 'With a token' },
    name: 'Name',
    password: 'Password',
    token: 'Token',
    submit: 'Sign in',
    sending: 'Signing in…',
    fault: {
      password: 'The name or the password is wrong.',
      token: 'This token is unknown or has been removed.',
      tooMany: 'Too many attempts. Try again in {{seconds}} s.',
      unreadable: 'The service cannot read who is let in. Its output says why.',
      refused: 'The service refuses this page. Open it under the exact address in its --url.',
      noResponse: 'The service did not respond. Try again.',
    },
  },
  signIn:
    'To sign in, run this command where the service runs, with the same --context, --server or --state. Open the address that it prints in any tab of this browser, and this page continues automatically.',
  command: 'Command that prints a one-time address',
  wallRevoked: 'This wall was revoked',
  full: {
    title: 'The Conclave service has no room for another page',
    next: 'Close other pages, or give the service more memory. This page connects as soon as there is room.',
  },
  lost: {
    title: 'The Conclave service is not responding',
    next: 'Check that the service and any tunnel or proxy to it are running. This page reconnects automatically.',
  },
  notConnected: {
    title: 'The Conclave service is not connected to the cluster',
    next: 'The service keeps trying, and this page continues automatically.',
    history: 'Open the history and the audit log',
  },
  rejected: {
    title: 'The cluster rejects the credentials of the Conclave service',
    next: 'The service keeps trying, and reads its context and credentials files again each time.',
  },
  stale: 'Showing data from {{age}} ago. The current state is unknown.',
  audit: {
    unwritten_one: '{{count}} change is not yet saved to the service’s audit log',
    unwritten_other: '{{count}} changes are not yet saved to the service’s audit log',
    unread: 'The service’s audit log cannot be read yet, so earlier changes are unknown',
    body: 'Check the disk space and the permissions of its state folder. The service keeps retrying, and sends no action that it cannot log. Unsaved entries are lost if it stops.',
  },
  clock: {
    ahead: 'This browser’s clock is {{amount}} ahead of the service’s',
    behind: 'This browser’s clock is {{amount}} behind the service’s',
    body: 'Ages are corrected for the difference. Synchronise the clocks of both machines, for example with NTP.',
  },
  inUse: 'Through the Conclave service',
  signOut: 'Sign out',
  signOutFailed: {
    noResponse: 'Still signed in: the service did not respond. Try again when it is running.',
    byProxy: 'You are signed in through a proxy. Sign out there.',
  },
  withProvider: 'Continue with single sign-on',
  withoutProvider: 'Or sign in without it:',
  asSomeoneElse: 'Sign in as someone else',
} as const;
