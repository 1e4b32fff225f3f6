import { joinValueAndUnit, type FormattedValue } from '#text/format.ts';
import { Amount } from '#ui/key-values.tsx';

interface QuantityProps {
  readonly reading: FormattedValue;
  /** The value's source and time, from `provenanceLabel`. */
  readonly provenance?: string;
}

/** A rounded value with its unit. Shows the exact value and its source on hover. */
export function Quantity({ reading, provenance = '' }: QuantityProps) {
  const exact = joinValueAndUnit(reading) === reading.exact && provenance !== '' ? '' : reading.exact;
  return (
    <Amount
      value={reading.value}
      unit={reading.unit}
      title={[exact, provenance].filter((line) => line !== '').join('\n')}
    />
  );
}
