/**
 * The `config.json` of the demo's page and service. Damaging a replica restarts its server, and by default the rules wait
 * for five minutes before they compare a restarted server with the others. The demo's servers catch up in seconds.
 */
export const demoConfig = { thresholds: { 'restart-grace': '30s' } };
