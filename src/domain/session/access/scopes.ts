/** What a host lets a frame do. Scopes only take rights away from a role, or from a NATS user. */
export const scopes = [
  'read',
  'messages',
  'publish',
  'subscribe',
  'request',
  'stepdown',
  'peer-remove',
  'stream-create',
  'stream-edit',
  'stream-delete',
] as const;
export type Scope = (typeof scopes)[number];
