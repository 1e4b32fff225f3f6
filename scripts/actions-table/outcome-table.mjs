// @ts-check
import { fullySupported, lines } from '../nats-server/lines.mjs';

/** @typedef {{ line: string, kind: string, result: string }} Proof see src/testing/proofs.ts */

const untested = '–';

/** @param {readonly Proof[]} proofs */
const kindsIn = (proofs) => [...new Set(proofs.map(({ kind }) => kind))].sort();

/**
 * One row per action and one column per release line.
 * @param {readonly Proof[]} proofs
 */
export function outcomeTable(proofs) {
  const rows = kindsIn(proofs).map((kind) => [`\`${kind}\``, ...lines.map(({ line }) => cellOf(proofs, kind, line))]);
  const header = ['Action', ...lines.map(({ line }) => line)];
  return [header, header.map(() => '---'), ...rows].map(row).join('\n');
}

/**
 * The cells that must not stay empty, such as `streamCreate on 2.10`.
 * @param {readonly Proof[]} proofs
 */
export function untestedIn(proofs) {
  return kindsIn(proofs).flatMap((kind) =>
    fullySupported.filter((line) => cellOf(proofs, kind, line) === untested).map((line) => `${kind} on ${line}`),
  );
}

/**
 * A refusal stands for a test only if the version lacks the feature.
 * @param {readonly Proof[]} proofs @param {string} kind @param {string} line
 */
function cellOf(proofs, kind, line) {
  const results = proofs.filter((proof) => proof.kind === kind && proof.line === line).map(({ result }) => result);
  if (results.some((result) => result.startsWith('verified'))) return 'verified';
  return results.includes('refused (versionTooOld)') ? 'refused' : untested;
}

/** @param {readonly string[]} cells */
export function row(cells) {
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}
