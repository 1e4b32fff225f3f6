/** Why a page does not offer something. */
export default {
  title: 'Not available here',
  lack: {
    scope: 'This needs the scope “{{scope}}”, which the page around this frame has not granted.',
    tenant: 'This concerns the whole cluster, and you have access to one account.',
    frame: 'This is possible only in the full console, not in a frame.',
    stranger:
      'Another page has put this console in a frame, where it could trick you into a click. Open the console in its own tab to make changes.',
  },
  framed: 'Read-only inside another page',
  askForAccess: 'Ask whoever runs this cluster to check Conclave’s access to your account.',
  noAccess: 'Conclave cannot reach the JetStream API of your account.',
  tooFewServers:
    'Too few servers are eligible for this many replicas. Choose fewer replicas or other placement tags, or ask whoever runs this cluster.',
  noConnection: 'Conclave has no connection to your account.',
} as const;
