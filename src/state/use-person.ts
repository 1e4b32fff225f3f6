import { useStore } from 'zustand';
import { may, roleNeededFor, type Operation, type Person, type Role } from '../domain/session/access/roles';
import { useEngine } from './engine-context';

/** Who the service has admitted this page as. `null` until it has said so, and always without a service. */
export function usePerson(): Person | null {
  return useStore(useEngine().state, (state) => state.person);
}

/**
 * Whether this page's role allows an operation, to decide what to show: the service checks for itself. Without a
 * service there are no roles, and only the NATS user's permissions count.
 */
export function useMay(operation: Operation): boolean {
  const { home } = useEngine();
  const person = usePerson();
  return person === null ? home === 'worker' : may(person, operation);
}

/** The role that this page's person lacks for an operation. `null`: if it is not offered, the role is not why. */
export function useMissingRole(operation: Operation): Role | null {
  const person = usePerson();
  return person === null || may(person, operation) ? null : roleNeededFor(operation);
}
