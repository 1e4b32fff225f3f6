/**
 * Runs before every other module, which may use what an older Node lacks. When npm installs a packed file, it only warns
 * of such a Node.
 */
import { engines } from '../../package.json';

const oldest = Number(engines.node.replace('>=', ''));
if (Number.parseInt(process.versions.node) < oldest) {
  console.error(`This is Node ${process.versions.node}.\nRun Conclave with Node ${oldest} or newer.`);
  // For `conclave check`, 1 would be a warning about the cluster, and 3 is "unknown".
  process.exit(process.argv.includes('check') ? 3 : 1);
}
