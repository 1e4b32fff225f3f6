import { Name } from '#widgets/name.tsx';

/** `null` leaves a side out. */
export function LeaderChange({ from, to }: { readonly from: string | null; readonly to: string | null }) {
  return (
    <span className="flex whitespace-pre text-text-2">
      {from !== null && <Name text={from} among="server" />}
      {to !== null && (from === null ? '→ ' : ' → ')}
      {to !== null && <Name text={to} among="server" />}
    </span>
  );
}
