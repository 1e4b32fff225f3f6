/** Anywhere in a subject, because an import puts its prefix before them. */
const serverNamespace = /(^|\.)\$(JS|JSC|SYS|NRG|MQTT)(\.|$)/;

/**
 * An import may also replace `$JS.API` with any prefix, so the requests that change something are known by their ends.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L36
 */
const apiRequests = [
  /(^|\.)STREAM\.(CREATE|UPDATE|DELETE|PURGE|SNAPSHOT|RESTORE|MSG|PEER|LEADER|MOVE|CANCEL_MOVE|TEMPLATE)\./,
  /(^|\.)CONSUMER\.(CREATE|DURABLE|DELETE|PAUSE|RESET|UNPIN|MSG|PEER|LEADER)\./,
  /(^|\.)(META\.(LEADER|RESCUE)|SERVER\.(REMOVE|EVACUATE)|ACCOUNT\.PURGE)(\.|$)/,
];

/** A message to such a subject is a request to the servers, which would pass by plans, scopes and the audit log. */
export function isServerSubject(subject: string): boolean {
  return serverNamespace.test(subject) || apiRequests.some((request) => request.test(subject));
}
