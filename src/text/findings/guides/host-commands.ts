import type { ServerName } from '#domain/base/ids.ts';
import { shellArgument } from '#domain/base/shell.ts';

/** How the servers are run. */
export const hostKinds = ['systemd', 'docker', 'kubernetes', 'process'] as const;
export type HostKind = (typeof hostKinds)[number];

/** `drain`: a stop in lame duck mode, which lets the clients move to other servers first. */
export type HostTask = 'status' | 'log' | 'lastLog' | 'start' | 'restart' | 'stop' | 'drain' | 'disk';

/** The container or pod is taken to have the server's name, as in the NATS Helm chart. */
const commands: Readonly<Record<HostKind, Readonly<Record<HostTask, (name: string) => string | null>>>> = {
  systemd: {
    status: () => 'systemctl status nats-server',
    log: () => 'journalctl -u nats-server -n 100',
    lastLog: () => 'journalctl -u nats-server -n 300',
    start: () => 'systemctl start nats-server',
    restart: () => 'systemctl restart nats-server',
    stop: () => 'systemctl stop nats-server',
    drain: () => 'systemctl stop nats-server',
    disk: () => 'df -h',
  },
  docker: {
    status: (name) => `docker inspect --format '{{json .State}}' ${name}`,
    log: (name) => `docker logs --tail 100 ${name}`,
    lastLog: (name) => `docker logs --tail 300 ${name}`,
    start: (name) => `docker start ${name}`,
    restart: (name) => `docker restart ${name}`,
    stop: (name) => `docker stop ${name}`,
    // Lame duck mode takes up to two minutes by default, and Docker would kill the process after 10 s.
    drain: (name) => `docker stop --signal SIGUSR2 -t 150 ${name}`,
    disk: () => 'df -h',
  },
  kubernetes: {
    status: (name) => `kubectl describe pod ${name}`,
    log: (name) => `kubectl logs -c nats --tail 100 ${name}`,
    lastLog: (name) => `kubectl logs -c nats --previous --tail 100 ${name}`,
    // A StatefulSet starts its pods by itself, and replaces one that is stopped.
    start: (name) => `kubectl get pod --watch ${name}`,
    restart: (name) => `kubectl delete pod ${name}`,
    stop: () => null,
    drain: (name) => `kubectl delete pod ${name}`,
    disk: (name) => `kubectl exec -c nats ${name} -- df -h`,
  },
  // Only the operator knows its command line and where its log goes.
  process: {
    status: () => 'ps -C nats-server -o pid,stat,etime,args',
    log: () => null,
    lastLog: () => null,
    start: () => null,
    restart: () => null,
    stop: () => 'nats-server --signal quit',
    drain: () => 'nats-server --signal ldm',
    disk: () => 'df -h',
  },
};

/**
 * `null` if no single command does it. A server chooses its own name, so one that no container could have is replaced
 * by a placeholder: `--all` or `-lapp=nats` would select other pods, however it is quoted.
 * @param prefix the chart's `serverNamePrefix`, which the pod's name lacks
 */
export function hostCommand(host: HostKind, task: HostTask, server: ServerName, prefix = ''): string | null {
  const name = host === 'kubernetes' && server.startsWith(prefix) ? server.slice(prefix.length) : server;
  return commands[host][task](/^[A-Za-z0-9][\w.-]*$/.test(name) ? name : shellArgument('<name>'));
}
