// @ts-check
/** How each mode of the console is told about running streaming servers. */

/** @typedef {import('./system.mjs').StreamingServers} StreamingServers */

/**
 * The entry for `streaming` in `config.json`.
 * @param {string} name
 * @param {StreamingServers} system
 */
export function pageAddress(name, { clusterId, servers }) {
  return { name, clusterId, urls: servers.map(({ wsUrl }) => wsUrl), monitors: servers.map((one) => one.monitorUrl) };
}

/**
 * What the demo's page gets in exchange for its code.
 * @param {string} name
 * @param {StreamingServers} system
 */
export function pageAccess(name, system) {
  return { ...pageAddress(name, system), login: { user: system.user, password: system.password } };
}

/**
 * @param {string} name
 * @param {StreamingServers} system
 * @returns {import('../service/for-cluster.mjs').ServedStreaming}
 */
export function serviceAccess(name, system) {
  return { ...pageAccess(name, system), urls: system.servers.map(({ url }) => url) };
}
