/** The main pages of the demo's cluster: the path of each, and a selector that shows it has rendered. */
export const mainPages = {
  overview: ['overview', '[data-testid="server-row"]'],
  meta: ['meta', '[data-testid="meta-drawing"]'],
  servers: ['servers', '[data-testid="server-row"]'],
  server: ['servers/n1', '[data-testid="server-title"]'],
  placement: ['placement', '[data-testid="placement-matrix"]'],
  streams: ['streams', '[data-testid="stream-row"]'],
  stream: ['streams/ORDERS/ORDERS', '[data-testid="raft-lane"]'],
  consumer: ['streams/ORDERS/ORDERS/consumers/billing', '[data-testid="consumer-title"]'],
  consumers: ['consumers', '[data-testid="consumer-row"]'],
  kv: ['kv', 'main:has([href$="/create/kv"]) [role="grid"]'],
  objects: ['objects', 'main:has([href$="/create/objects"]) [role="grid"]'],
  topology: ['topology', '[data-testid="topology-server"]'],
  'what-if': ['what-if?servers=n1,n4', '[data-testid="what-if-streams"]'],
  wizard: ['create/stream?account=APP&step=essentials', '[data-testid="wizard-check"]'],
} as const;
