import { Amount } from '../ui/key-values';
import { joinValueAndUnit, type FormattedValue } from './format';

interface QuantityProps {
  readonly reading: FormattedValue;
  /** Where and when it is from, as `toldWords` says it. */
  readonly provenance?: string;
}

/** A rounded value with its unit; the exact one, and where it is from, on hover. */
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
