import { fullySupported, lines } from '#scripts/nats-server/lines.ts';

/** See src/testing/proofs.ts. */
export interface Proof {
  line: string;
  kind: string;
  result: string;
}

const untested = '–';

const kindsIn = (proofs: readonly Proof[]) => [...new Set(proofs.map(({ kind }) => kind))].sort();

/** One row per action and one column per release line. */
export function outcomeTable(proofs: readonly Proof[]) {
  const rows = kindsIn(proofs).map((kind) => [`\`${kind}\``, ...lines.map(({ line }) => cellOf(proofs, kind, line))]);
  const header = ['Action', ...lines.map(({ line }) => line)];
  return [header, header.map(() => '---'), ...rows].map(row).join('\n');
}

/** The cells that must not stay empty, such as `streamCreate on 2.10`. */
export function untestedIn(proofs: readonly Proof[]) {
  return kindsIn(proofs).flatMap((kind) =>
    fullySupported.filter((line) => cellOf(proofs, kind, line) === untested).map((line) => `${kind} on ${line}`),
  );
}

/** A refusal stands for a test only if the version lacks the feature. */
function cellOf(proofs: readonly Proof[], kind: string, line: string) {
  const results = proofs.filter((proof) => proof.kind === kind && proof.line === line).map(({ result }) => result);
  if (results.some((result) => result.startsWith('verified'))) return 'verified';
  return results.includes('refused (versionTooOld)') ? 'refused' : untested;
}

export function row(cells: readonly string[]) {
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}
