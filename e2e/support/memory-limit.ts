import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { afterServices } from './service.ts';

/** A control group in which the kernel kills what takes more memory, as in a pod. Needs root on Linux. */
export function memoryLimit(bytes: number) {
  const groups = readFileSync('/proc/self/cgroup', 'utf8');
  const own = /^\d+:memory:(.*)$/m.exec(groups)?.[1];
  const home = `/sys/fs/cgroup${own === undefined ? /^0::(.*)$/m.exec(groups)![1] : `/memory${own}`}`;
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
    /** What `spawn` starts at once is in it from the beginning, so that Node also fits its heap to the limit. */
    start<T>(spawn: () => T): T {
      writeFileSync(`${group}/cgroup.procs`, String(process.pid));
      try {
        return spawn();
      } finally {
        writeFileSync(`${home}/cgroup.procs`, String(process.pid));
      }
    },
    peak: () => Number(readFileSync(`${group}/memory.${peak}`, 'utf8')),
  };
}
