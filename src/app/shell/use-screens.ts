import { useMemo } from 'react';
import { useFrame } from '#state/frame.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { useHasProvider, useTenant } from '#state/sign-in/use-tenant.ts';
import { useHasStreaming, useOffersStreaming } from '#state/stored/streaming-systems.ts';
import { useTranslation } from '#ui/translate.ts';
import { destinations, navGroups, phoneTabsOf, type Destination, type NavItem, type PhoneTab } from './nav.ts';
import type { ScreenName } from './route-info.ts';

/** Nothing on these is about one account. */
const aboutCluster: readonly ScreenName[] = ['meta', 'topology', 'walls'];
/** These are for whoever runs Conclave. */
const ofProvider: readonly ScreenName[] = ['access', 'expected'];
/** A tenant reaches these from the pages that mention a server. */
const byTheWay: readonly ScreenName[] = ['servers', 'what-if'];

export interface OfferedScreens {
  readonly groups: readonly (readonly NavItem[])[];
  readonly phoneTabs: readonly PhoneTab[];
  readonly destinations: readonly Destination[];
  readonly nameOf: (screen: ScreenName) => string;
}

/** The screens that this page offers, and their names. */
export function useScreens(): OfferedScreens {
  const { t } = useTranslation();
  const isTenant = useTenant() !== null;
  const hasProvider = useHasProvider();
  const hasHost = useFrame() !== null;
  const offersStreaming = useOffersStreaming();
  const hasStreaming = useHasStreaming();
  const hasExpected = useMay('watch:expectedAssets');
  return useMemo(() => {
    // A wall's preview is a frame, which cannot be nested.
    const omitted = isTenant
      ? [...aboutCluster, ...byTheWay, ...(hasProvider ? ofProvider : [])]
      : hasHost
        ? ['walls']
        : [];
    const isOffered = ({ screen }: Destination) =>
      screen === 'streaming' ? offersStreaming : !omitted.includes(screen);
    // Few have NATS Streaming. The palette finds its page all the same, so that an address can be typed.
    const isListed = (item: NavItem) =>
      isOffered(item) && (item.screen !== 'streaming' || hasStreaming) && (item.screen !== 'expected' || hasExpected);
    const groups = navGroups.map((group) => group.filter(isListed));
    return {
      groups,
      phoneTabs: phoneTabsOf(groups.flat()),
      destinations: destinations.filter(isOffered),
      nameOf: (screen) => t(`shell:nav.${isTenant && screen === 'accounts' ? 'account' : screen}`),
    };
  }, [t, isTenant, hasProvider, hasHost, offersStreaming, hasStreaming, hasExpected]);
}
