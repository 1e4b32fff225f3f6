import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import { useFrame, type FrameSettings, type HostQuestion } from '#state/frame.ts';
import { Button, type ButtonProps } from '#ui/button.tsx';
import { TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { watchSight, type Sight, type SightWatch } from './sight.ts';

export interface GuardedButtonProps extends Omit<ButtonProps, 'onClick'> {
  /** Describes what `onConfirm` of the same render does. */
  readonly question: () => HostQuestion;
  /** Whether something is lost for good. */
  readonly isDestructive?: boolean;
  readonly onConfirm: () => void;
}

/**
 * The last button before anything is changed. In a frame, the page around it could trick the user into a click, so
 * either the host confirms or the button must be in sight. A form must act only in `onConfirm`: Enter in one of its
 * fields clicks its submit button.
 */
export function GuardedButton({ question, isDestructive = false, onConfirm, ...button }: GuardedButtonProps) {
  const frame = useFrame();
  if (frame === null) return <Pressable {...button} onPress={onConfirm} />;
  if (frame.confirm === null) return <InSight button={button} needsKey={isDestructive} onConfirm={onConfirm} />;
  return <ByHost button={button} ask={(signal) => askHost(frame, question(), signal)} onConfirm={onConfirm} />;
}

/** A submit button that does not also submit its form. */
function Pressable({ onPress, ...button }: Omit<ButtonProps, 'onClick'> & { readonly onPress: () => void }) {
  return (
    <Button
      {...button}
      onClick={(event) => {
        event.preventDefault();
        // The first click's request can be over before the second click of a double click.
        if (event.detail <= 1) onPress();
      }}
    />
  );
}

interface GuardProps {
  readonly button: Omit<ButtonProps, 'onClick'>;
  readonly onConfirm: () => void;
}

/** A yes that comes later than this may be about a state that has passed (ms). */
const hostTimeout: DurationMs = 120_000;

type HostAnswer = 'confirmed' | 'declined' | 'unanswered' | 'withdrawn';

async function askHost(
  { confirm }: FrameSettings,
  question: HostQuestion,
  withdrawn: AbortSignal,
): Promise<HostAnswer> {
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), hostTimeout);
  const signal = AbortSignal.any([withdrawn, late.signal]);
  const isYes = await confirm?.(question, signal).catch(() => false);
  clearTimeout(timer);
  if (signal.aborted) return withdrawn.aborted ? 'withdrawn' : 'unanswered';
  return isYes === true ? 'confirmed' : 'declined';
}

function ByHost({
  button,
  ask,
  onConfirm,
}: GuardProps & { readonly ask: (signal: AbortSignal) => Promise<HostAnswer> }) {
  const { t } = useTranslation();
  const [state, setState] = useState<HostAnswer | 'asking' | null>(null);
  const asking = useRef<AbortController | null>(null);
  const isUsable = button.refused === undefined && button.disabled !== true;
  // The question ends with the button that asked it.
  useEffect(() => (isUsable ? () => asking.current?.abort() : undefined), [isUsable]);
  const press = async () => {
    asking.current = new AbortController();
    setState('asking');
    const answer = await ask(asking.current.signal);
    setState(answer);
    if (answer === 'confirmed') onConfirm();
  };
  const isTold = state !== null && state !== 'confirmed';
  const waiting = state === 'asking' ? t('guard:refused.asking') : undefined;
  return (
    <>
      <Pressable {...button} refused={button.refused ?? waiting} onPress={() => void press()} />
      {isTold && <Note state={state}>{t(`guard:refused.${state}`)}</Note>}
    </>
  );
}

type Refusal = Exclude<Sight, 'clear'> | 'noKey';

function InSight({ button, needsKey, onConfirm }: GuardProps & { readonly needsKey: boolean }) {
  const { t } = useTranslation();
  const [element, setElement] = useState<HTMLButtonElement | null>(null);
  const [sight, setSight] = useState<Sight>('outOfView');
  const [lastRefusal, setLastRefusal] = useState<Refusal | null>(null);
  const watch = useRef<SightWatch | null>(null);
  const isLooking = useRef(false);
  useEffect(() => {
    const current = element && watchSight(element, setSight);
    watch.current = current;
    return () => {
      current?.stop();
      watch.current = null;
    };
  }, [element]);
  const lacksKey = !useKeyPress(needsKey ? element : null) && needsKey;
  const isUsable = button.refused === undefined && button.disabled !== true;
  // A typed name is a key press. Without one, and on a touch screen, there must be somewhere to type.
  const [hasField, setHasField] = useState(false);
  if (isUsable && lacksKey && !hasField) setHasField(true);

  const press = async () => {
    if (isLooking.current || watch.current === null) return;
    isLooking.current = true;
    const seen = await watch.current.lookAgain();
    isLooking.current = false;
    if (element?.isConnected !== true) return;
    const refusal = seen === 'clear' ? (lacksKey ? 'noKey' : null) : seen;
    setLastRefusal(refusal);
    if (refusal === null) onConfirm();
    else if (refusal === 'outOfView') element.scrollIntoView({ block: 'nearest' });
  };
  const obstacle = sight === 'clear' ? (lacksKey ? 'noKey' : null) : sight;
  const told = refusalToTell(sight, lastRefusal, lacksKey, element?.closest('dialog') != null);
  return (
    <>
      {hasField && (
        <div className="basis-full in-[footer]:order-first">
          <TextField label={t('guard:key')} />
        </div>
      )}
      <Pressable
        {...button}
        ref={setElement}
        data-guard={obstacle ?? 'clear'}
        aria-disabled={obstacle === null ? undefined : true}
        onPress={() => void press()}
      />
      {told !== null && <Note state={told}>{t(`guard:refused.${told}`)}</Note>}
    </>
  );
}

/** What lasts is told while it lasts: in a dialog at once, and on a page, which may have many such buttons, when pressed. */
function refusalToTell(sight: Sight, last: Refusal | null, lacksKey: boolean, isInDialog: boolean): Refusal | null {
  if (sight === 'covered' || sight === 'unsupported') return isInDialog || last !== null ? sight : null;
  return last === 'covered' || (last === 'noKey' && !lacksKey) ? null : last;
}

/** Whether the user has pressed a key in the button's dialog or panel. The keys that press a button do not count. */
function useKeyPress(button: Element | null): boolean {
  const [isPressed, setPressed] = useState(false);
  useEffect(() => {
    const place = button?.closest('dialog') ?? button?.closest('section');
    const note = ({ isTrusted, key }: KeyboardEvent) => {
      if (isTrusted && key !== 'Enter' && key !== ' ') setPressed(true);
    };
    place?.addEventListener('keydown', note);
    return () => place?.removeEventListener('keydown', note);
  }, [button]);
  return isPressed;
}

/** Takes a row of its own. In a dialog's footer that row is above the buttons, which then stay where they are. */
function Note({ state, children }: { readonly state: string; readonly children: ReactNode }) {
  return (
    <p
      role="alert"
      data-testid="guard-note"
      data-state={state}
      className="order-last basis-full text-warn-ink in-[footer]:order-first"
    >
      {children}
    </p>
  );
}
