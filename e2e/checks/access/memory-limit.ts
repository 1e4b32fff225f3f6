import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { afterServices } from '#e2e/support/service.ts';

/** A control group in which the kernel kills what takes more memory, as in a pod. Needs root on Linux. */
export function memoryLimit(bytes: number) {
  const own = /^\d+:memory:(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
  const group = `/sys/fs/cgroup${own === undefined ? '' : `/memory${own}`}/conclave-${process.pid}`;
  const [limit, swap, peak] =
    own === undefined ? ['max', 'swap.max', 'peak'] : ['limit_in_bytes', 'swappiness', 'max_usage_in_bytes'];
  mkdirSync(group);
  afterServices(() => rmdirSync(group));
  writeFileSync(`${group}/memory.${limit}`, String(bytes));
  if (existsSync(`${group}/memory.${swap}`)) writeFileSync(`${group}/memory.${swap}`, '0');
  const join = `import fs from "node:fs"; fs.writeFileSync("${group}/cgroup.procs", String(process.pid));`;
  return {
    /** Makes a Node process join it before it loads its program. */
    env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(join)}` },
    peak: () => Number(readFileSync(`${group}/memory.${peak}`, 'utf8')),
  };
}
