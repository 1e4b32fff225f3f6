/** What more access would add, and how to configure it. */
export default {
  title: 'More access',
  now: {
    account: 'Conclave sees one account: its streams, consumers, buckets and messages.',
    monitoring:
      'Conclave sees the cluster through its monitoring ports, and can act only in accounts that it is signed in to.',
  },
  setup: 'The servers use',
  choose: 'Choose what the servers use to see the configuration.',
  system: {
    title: 'A system user',
    adds: {
      account:
        'Adds all that the monitoring ports do, plus server events and actions on the cluster: meta step-down, evacuation and server removal.',
      monitoring: 'Adds server events and actions on the cluster: meta step-down, evacuation and server removal.',
    },
    hash: 'Replace each $2a$11$... with that user’s password, or its hash from “nats server passwd”. Until then, no password works for that user.',
    usePassword: 'Sign in as conclave. To keep managing streams, then sign in to their account on this page.',
    usePassword_service:
      'Start the service with --user conclave --password-file FILE. To keep managing streams, then sign in to their account on this page.',
    useCreds: 'Sign in with conclave.creds. To keep managing streams, then sign in to their account on this page.',
    useCreds_service:
      'Start the service with --creds conclave.creds. To keep managing streams, then sign in to their account on this page.',
  },
  setups: {
    open: {
      name: 'No authentication',
      warning: 'Only if the servers ask for no credentials, and clients send none',
      why: 'Anonymous clients are still admitted, unless the file has an authorization block. Credentials that the servers ignored so far are rejected.',
      change: 'Add this to every server’s configuration:',
    },
    user: {
      name: 'One user',
      warning: 'Upgrade servers older than 2.10.2 first',
      why: 'With this configuration, they may admit anonymous clients. Newer servers admit only the listed users.',
      change:
        'On every server, move the user and its present password into a users list, and add accounts. If there is a list already, add only accounts:',
    },
    token: {
      name: 'A token',
      warning: 'Clients that send only the token will be locked out',
      why: 'A server cannot have both a token and a system user. If you cannot change the clients, use the monitoring ports. Upgrade servers older than 2.10.2 first, or they may admit anonymous clients.',
      change:
        'First make every client send the user below and a new password together with the token. Then replace the authorization block on every server:',
    },
    accounts: {
      name: 'Accounts',
      warning: 'Do not add a second accounts block',
      why: 'It would replace the first one and disconnect its users.',
      change:
        'Add this inside every server’s accounts block. If $SYS is there already, or system_account names another account, add only the user to that account:',
    },
    operator: {
      name: 'Operator mode',
      warning: 'This needs a key of the system account',
      why: 'If your account is hosted, only the provider has one.',
      change: 'Run this where nsc has the keys:',
    },
    helm: {
      name: 'Helm values',
      warning: 'Check your values for authorization and system_account',
      why: 'With either, or in operator mode, follow that set-up instead and put its configuration under config.merge. Without authentication, clients must send no credentials.',
      change: 'Add this to your values for the official nats chart:',
    },
  },
  apply: {
    reload:
      'If all settings are in the file, a reload is enough: send SIGHUP to one server at a time. Streams are kept, and from 2.10 on clients stay connected. If a server logs that the reload failed, undo the change, or it may not start again.',
    flags:
      'Servers set up by flags need a restart, one at a time: put this into the file that --config names, or add that flag, and drop --user, --pass and --auth. Memory streams with one replica lose their messages, and a new container keeps its streams only if the store is on a volume.',
    operator: 'The servers need no push, reload or restart.',
    helm: 'Run helm upgrade with the chart version that you have. By default the chart reloads the servers, which is enough: clients stay connected and streams are kept.',
  },
  ports: {
    title: 'The monitoring ports',
    adds: 'Add servers, the meta group, each replica’s own position, topology, clients, findings about the cluster and the wall.',
    warning: 'The port has no authentication',
    why: 'Anyone who can reach it sees the streams and clients of every account. Keep it on a private network.',
    enable:
      'If it is off, add this or the flag --http_port 8222, and restart one server at a time. A reload is not enough. Memory streams with one replica lose their messages.',
    helm: 'The chart opens the port by default. Its headless Service stands for all servers.',
    use: 'Only the service can read the ports. Run it with the servers’ addresses:',
    use_service: 'Add the servers’ addresses to the service’s command:',
    command: 'Command for the service',
  },
};
