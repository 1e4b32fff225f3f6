export default {
  title: 'Demo',
  open: 'Demo: tour and faults',
  withFaults_one: 'Demo: {{count}} active fault',
  withFaults_other: 'Demo: {{count}} active faults',
  close: 'Close',
  tab: { tour: 'Tour', faults: 'Faults', servers: 'Servers' },
  link: {
    unknown: 'The demo is not responding, so its state is unknown. Check that “npm start” is still running.',
    ended: 'The demo has been started again since this page was opened. Open the address that it printed last.',
  },
  failed: 'The demo could not do this',
  busy: 'The demo is still carrying out the last command.',
  working: 'Working…',
  tour: {
    lead: 'These are real NATS servers on your machine, and nothing that you do here affects anything else. The tour takes about five minutes. Its last three steps need the administrator.',
    meta: {
      title: 'See the meta group',
      body: 'The servers elect a meta leader, which decides where streams and consumers are placed. The page shows the leader, its peers, and how many of them may fail.',
      link: 'Open Meta group',
    },
    placement: {
      title: 'See where the replicas are',
      body: 'Most streams have three replicas, and one of them is the leader. The page shows which server holds which.',
      link: 'Open Placement',
    },
    lag: {
      title: 'See whether the replicas keep up',
      body: 'Lag is how far a replica is behind its leader. It stays near zero here until a server is killed or frozen.',
      link: 'Open Replica lag',
    },
    stepDown: {
      title: 'Step down a leader',
      body: 'On the Meta group page, choose “Step down…”. Conclave shows its plan, sends the request when you confirm, and checks that another server has been elected.',
      link: 'Go to the meta leader',
    },
    create: {
      title: 'Create a stream',
      body: 'Try the name REFUNDS with the subject refunds.new. You can review the configuration before anything is created.',
      link: 'Open the form for a new stream',
    },
    replace: {
      title: 'Lose a server and replace it',
      body: 'The Servers tab of this panel leads you through it in four steps. After that, try the Faults tab.',
      open: 'Show the steps',
    },
  },
  server: {
    kill: 'Kill {{server}}',
    start: 'Start {{server}}',
    freeze: 'Freeze {{server}}',
    thaw: 'Thaw {{server}}',
    add: 'Add {{server}}',
    remove: 'Discard {{server}}',
  },
  faults: {
    lead: 'Each fault really happens, and Conclave learns of it only from the servers, as it would in production.',
    fewer: 'This demo lacks some faults. A plain “npm start”, without options, has all five.',
    server: 'Server',
    active: 'Active',
    inactive: 'Not active',
  },
  fault: {
    kill: {
      title: 'Kill a server',
      body: 'The server’s process ends without warning, and the other servers elect new leaders. Within about 10 seconds, the overview reports that the server is not responding and counts the streams that lack a replica.',
      mending: 'When you start the server again, its replicas catch up and the incident ends within about 20 seconds.',
      link: 'Watch the overview',
    },
    freeze: {
      title: 'Freeze a server',
      body: 'The server keeps its connections open but does nothing, like a host that hangs. Within about 10 seconds, the overview reports it, and the incident gives the evidence that it is frozen.',
      mending: 'When you thaw the server, its replicas catch up and the incident ends within about 20 seconds.',
      link: 'Watch the overview',
    },
    'slow-worker': {
      title: 'Slow down a worker',
      body: 'The warehouse packs one order every four seconds, while about three arrive each second. The backlog of the consumer “packing” grows at once, and after about 90 seconds Conclave warns that it is falling behind.',
      mending: 'At full speed, the worker clears its backlog in seconds and the warning ends within about a minute.',
      cause: 'Slow down the worker',
      mend: 'Restore its speed',
      link: 'Watch the consumer',
    },
    'failing-message': {
      title: 'Send a message that always fails',
      body: 'The amount of order-4711 is a text, so the payment service rejects it every three seconds. Type that number into the palette to follow the order. After about 90 seconds, Conclave warns that the ack floor of the consumer “charging” is stuck. A minute later, the message reaches max_deliver and is listed under Failed messages.',
      mending:
        'Once the service is fixed, it accepts the next delivery. If the message has failed by then, send it again from the consumer’s page.',
      cause: 'Send the message',
      mend: 'Fix the payment service',
      link: 'Watch the consumer',
    },
    'damaged-replica': {
      title: 'Damage a replica',
      body: 'A server restarts without one file of the stream CATALOG, and NATS still reports that replica as current. After about 90 seconds, Conclave raises a critical incident because the replicas differ.',
      mending:
        'You can rebuild the replica with the guide of the incident, or have the demo restore the file and restart the server. The incident then ends within about two minutes.',
      cause: 'Damage a replica',
      mend: 'Restore the file',
      link: 'Watch the replicas',
    },
  },
  servers: {
    lead: 'Here you stand in for whoever runs the machines. To lose a server permanently and replace it:',
    step: {
      kill: 'Kill a server below.',
      add: 'Add a new server. It starts empty and joins the cluster.',
      replace:
        'Follow the link beside the stopped server. That page removes it from the cluster and shows its replicas being rebuilt.',
      remove:
        'Come back and discard the stopped server, which deletes its data. Otherwise the next “npm start” starts it again.',
    },
    state: { running: 'Running', frozen: 'Frozen', stopped: 'Stopped' },
    replace: 'Replace {{server}} in Conclave',
    enough: 'The panel adds no more servers. Discard one first.',
  },
} as const;
