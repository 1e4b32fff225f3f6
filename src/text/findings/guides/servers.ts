import type { serverCodes } from '#domain/cluster/diagnosis/servers/codes.ts';
import { host, pages, repair, screens, shell, subjectServers } from './aids.ts';
import type { Guide, Guides, StepAid } from './guide.ts';
import type { HostTask } from './host-commands.ts';

/** A guide whose steps are tasks on the hosts of the finding's servers. */
const onHosts =
  (...steps: readonly (readonly HostTask[])[]): Guide =>
  (finding) =>
    steps.map((tasks) => tasks.flatMap((task) => host(task, subjectServers(finding))));

/** Adds the step that replaces the server, in other words if one with a new name has joined meanwhile. */
const orReplaced =
  (guide: Guide): Guide =>
  (finding) => {
    const links = subjectServers(finding).map((name): StepAid => ({
      kind: 'replace',
      target: { kind: 'server', name },
    }));
    return [...guide(finding), ...('joined' in finding.values ? [null, links] : [links, null])];
  };

const renewCertificate: Guide = (finding) => [
  [],
  subjectServers(finding).flatMap((server) => repair({ kind: 'serverReload', server })),
];
const upgrade: Guide = () => [screens('streams'), screens('servers')];

export const serverGuides: Guides<(typeof serverCodes)[number]> = {
  serverSilent: orReplaced(onHosts(['status'], ['log'], ['restart'])),
  serverAbsent: orReplaced(onHosts(['status', 'log'], ['start'])),
  serverStopped: orReplaced(onHosts(['start'])),
  serverUnheard: () => [screens('topology')],
  serverLeaving: onHosts(['start']),
  serverUnhealthy: onHosts(['log', 'disk'], ['restart']),
  outOfStorage: onHosts(['disk', 'restart']),
  writeError: onHosts(['log', 'disk'], [], ['restart']),
  jetStreamDisabled: onHosts(['log'], ['disk'], ['restart']),
  restartLoop: onHosts(['lastLog', 'status']),
  memoryStoreFull: () => [screens('streams')],
  storageFullSoon: () => [screens('streams'), screens('placement')],
  storageReserved: () => [screens('placement')],
  memoryHigh: (finding) => [pages(finding), screens('streams', 'clients')],
  cpuHigh: () => [screens('servers'), screens('placement')],
  connectionsNearLimit: () => [screens('clients')],
  slowConsumers: () => [screens('clients')],
  slowConsumerLinks: (finding) => [host('log', subjectServers(finding)), screens('topology')],
  apiErrors: () => [screens('accounts')],
  clientsStalled: () => [screens('clients')],
  connectionChurn: () => [screens('clients')],
  certificateExpiring: renewCertificate,
  certificateExpired: renewCertificate,
  clocksApart: () => [shell('timedatectl status', null)],
  versionsDiffer: () => [screens('servers')],
  versionLosesAssets: upgrade,
  versionLosesMessages: upgrade,
  versionDiverges: upgrade,
  versionSkipsMessages: upgrade,
  versionPurgesStream: upgrade,
};
