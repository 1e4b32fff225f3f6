import { useMemo } from 'react';
import { useStore } from 'zustand';
import { mayRemove, mayRun } from '#contract/command-rights.ts';
import { may, type Operation } from '#contract/contract.ts';
import { mayBackUp } from '#contract/job-rights.ts';
import type { CommandKind } from '#domain/actions/commands/command.ts';
import { lackOf, rightsOf, type Grants, type Lack, type Need } from '#domain/session/access/grants.ts';
import type { Person, Rights, Role } from '#domain/session/access/roles.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useFrame } from '#state/frame.ts';
import { useHasProvider, useTenant } from './use-tenant.ts';

/** Who the service has admitted this page as. `null` until it has said so, and always without a service. */
export function usePerson(): Person | null {
  return useStore(useEngine().state, (state) => state.person);
}

/** Without a service there are no roles, and only the NATS user's permissions count. */
const natsUser: Rights = { role: 'administrator' };

/** Whether a page that is not a host has framed this one, which the headers forbid wherever they are sent. */
export function useIsFramedByStranger(): boolean {
  return useFrame() === null && window.parent !== window;
}

function useGrants(): Grants | null {
  const { home } = useEngine();
  const held = usePerson() ?? (home === 'worker' ? natsUser : null);
  const account = useTenant();
  const tenant = useHasProvider() ? account : null;
  const isStranger = useIsFramedByStranger();
  const around = useFrame()?.scopes ?? (isStranger ? 'stranger' : 'top');
  return useMemo(() => held && { held, tenant, around }, [held, tenant, around]);
}

/**
 * What this page offers: the person's rights, within the tenant's account and the host's scopes. The service and the
 * NATS servers check for themselves. `null` until the service has admitted the page.
 */
export function useRights(): Rights | null {
  const grants = useGrants();
  return useMemo(() => grants && rightsOf(grants), [grants]);
}

export function useMay(operation: Operation): boolean {
  const rights = useRights();
  return rights !== null && may(rights, operation);
}

/** `null`, for no command, is never allowed. */
export function useMayRun(kind: CommandKind | null): boolean {
  const rights = useRights();
  return rights !== null && kind !== null && mayRun(rights, kind);
}

/** What this page's rights lack. `null`: if it is not offered, they are not why. */
export function useLack(need: Need): Lack | null {
  const grants = useGrants();
  return grants && lackOf(grants, need);
}

/** The role that this page's person lacks for an operation. `null`: if it is not offered, the role is not why. */
export function useMissingRole(operation: Operation): Role | null {
  const lack = useLack((rights) => may(rights, operation));
  return lack?.kind === 'role' ? lack.role : null;
}

export function useMayRemove(): boolean {
  const rights = useRights();
  return rights !== null && mayRemove(rights);
}

export function useMayBackUp(): boolean {
  const rights = useRights();
  return rights !== null && mayBackUp(rights);
}
