import type { ReactNode } from 'react';
import { useWallSignIn, type WallSignIn } from '#state/sign-in/wall-sign-in.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Connect } from '#app/connect.tsx';
import { Monitor, type MonitorProps } from './monitor.tsx';

interface ObserverGateProps extends Omit<MonitorProps, 'signIn'> {
  readonly signIn: WallSignIn;
  readonly offer: ReactNode;
}

/** A wall without the service: asks for an observer once, and is the wall from then on. */
export function ObserverGate({ signIn, offer, ...monitor }: ObserverGateProps) {
  const { t } = useTranslation();
  const state = useWallSignIn(signIn);
  if (state.phase === 'kept') return <Monitor {...monitor} signIn={state} />;
  return (
    <Connect
      // A new form, so that the credentials of a refused user do not stay in it.
      key={state.refused}
      user="observer"
      offer={offer}
      notice={
        state.refused !== null && (
          <Notice tone="crit" announce title={t(`wall-status:signIn.${state.refused}.title`)}>
            {t(`wall-status:signIn.${state.refused}.body`)}
          </Notice>
        )
      }
      keeping={{
        note: t(window.isSecureContext ? 'wall-status:signIn.kept' : 'wall-status:signIn.notKept'),
        onSignedIn: (request) => signIn.noteTyped(request),
      }}
    />
  );
}
