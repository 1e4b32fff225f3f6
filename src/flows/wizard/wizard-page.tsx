import { useEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { FormProvider } from 'react-hook-form';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { Button } from '#ui/button.tsx';
import { FooterSlot } from '#ui/footer-slot.tsx';
import { isByKey } from '#ui/keep-focus.ts';
import { Message } from '#ui/message.tsx';
import { Notice } from '#ui/notice.tsx';
import { offerFocus } from '#ui/offer-focus.ts';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { focusField } from './form/focus-field.ts';
import { FormFrameProvider, type FormFrame } from './form/frame.tsx';
import { FieldGrid, GroupList } from './form/group-list.tsx';
import { fieldOf } from './form/path.ts';
import { ProblemSummary } from './form/problem-summary.tsx';
import { createSteps, focusStep, plainSteps, StepBar, type WizardStep } from './steps.tsx';
import { WizardFooter } from './wizard-footer.tsx';
import type { WizardForm } from './wizard-form.ts';

/** What the screen that opens a wizard decides. */
export interface WizardScreenProps {
  readonly title: ReactNode;
  readonly lead?: ReactNode;
  readonly step: WizardStep;
  readonly hrefOf: (step: WizardStep) => string;
  readonly onStep: (step: Exclude<WizardStep, 'start'>) => void;
  /** A notice about the input. */
  readonly notice?: ReactNode;
  /** The choice of the account, above the first page's fields. */
  readonly place?: ReactNode;
  /** The start step, if there is one. */
  readonly start?: ReactNode;
}

interface WizardPageProps extends WizardScreenProps {
  readonly frame: Omit<FormFrame, 'isTouched'>;
  /** Fields of the first page. */
  readonly essentials: readonly string[];
  readonly gaps: readonly string[];
  readonly wizard: Pick<WizardForm<ConfigFields>, 'form' | 'config' | 'isTouched' | 'restoredAt' | 'undo' | 'restart'>;
  readonly review: ReactNode;
  /** Shown next to the form: possible placement and storage estimates. */
  readonly aside: ReactNode;
}

/** Layout of every wizard: the steps, the form, its problems and a side panel with its consequences. */
export function WizardPage(props: WizardPageProps) {
  const { title, lead, step, hrefOf, onStep, wizard, notice, essentials, gaps, start, review, aside } = props;
  const { t } = useTranslation();
  const [search, setSearch] = useState('');
  const [hasTried, setHasTried] = useState(false);
  // A form that nobody has typed in or tried to leave shows no errors.
  const frame = { ...props.frame, values: wizard.config, isTouched: wizard.isTouched || hasTried || step === 'review' };
  const wanted = useRef<string | null>(null);
  useEffect(() => {
    if (wanted.current !== null && focusField(wanted.current)) wanted.current = null;
  }, [step, search]);
  const [slot, setSlot] = useState<HTMLElement | null>(null);
  const form = useRef<HTMLDivElement>(null);
  // A new asset starts with its name.
  useEffect(() => {
    const first = form.current?.querySelector<HTMLInputElement>('[data-step="essentials"] [data-field]');
    if (first?.value === '') offerFocus(first, { preventScroll: !isByKey() });
  }, []);
  const drawn = useRef(step);
  useEffect(() => {
    if (drawn.current === step) return;
    drawn.current = step;
    if (wanted.current === null && document.activeElement?.matches('[data-field]') !== true) focusStep();
  }, [step]);
  const go = (path: string) => {
    const place = essentials.includes(fieldOf(path)) ? 'essentials' : 'more';
    setSearch('');
    if (step === place && focusField(path)) return;
    wanted.current = path;
    onStep(place);
  };
  const errors = frame.problems.filter(({ severity }) => severity === 'error');
  const moveOn = () => {
    setHasTried(true);
    if (errors[0] === undefined) onStep('review');
    else go(errors[0].paths[0] ?? '');
  };
  return (
    <FormProvider {...wizard.form}>
      <FormFrameProvider frame={frame}>
        {/* The guard of a frame looks for typing in its button's section. The margin keeps focus clear of the footer. */}
        <section className="**:scroll-mb-16">
          <Page title={title} lead={lead}>
            <StepBar steps={start === undefined ? plainSteps : createSteps} current={step} hrefOf={hrefOf} />
            <DraftNotice {...wizard} />
            {notice}
            <div
              className={
                step === 'start' ? 'max-w-5xl' : 'grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-[minmax(0,1fr)_22rem]'
              }
            >
              <div
                ref={form}
                className="flex min-w-0 flex-col gap-4"
                onKeyDown={(event) => {
                  if (!isEnterInField(event)) return;
                  event.preventDefault();
                  moveOn();
                }}
                data-testid="wizard-step"
                data-step={step}
              >
                {step === 'start' && start}
                {step === 'essentials' && (
                  <Panel title={t('wizard:step.essentials')}>
                    <div className="flex flex-col gap-4">
                      {props.place}
                      <FieldGrid fields={essentials} />
                    </div>
                  </Panel>
                )}
                {step === 'more' && <GroupList elsewhere={new Set(essentials)} search={search} onSearch={setSearch} />}
                {step === 'review' && <FooterSlot value={slot}>{review}</FooterSlot>}
              </div>
              {step !== 'start' && (
                <div className="flex min-w-0 flex-col gap-4 @4xl:sticky @4xl:top-4">
                  <ProblemSummary problems={frame.problems} isTouched={frame.isTouched} gaps={gaps} onGo={go} />
                  {aside}
                </div>
              )}
            </div>
          </Page>
          <WizardFooter
            step={step}
            hrefOf={hrefOf}
            errors={frame.isTouched ? errors.length : 0}
            onFirstError={moveOn}
            slotRef={setSlot}
          />
        </section>
      </FormFrameProvider>
    </FormProvider>
  );
}

/** Shift+Enter starts a new line, and an input method takes Enter for itself. */
function isEnterInField({ key, shiftKey, nativeEvent, target }: KeyboardEvent): boolean {
  const isField = target instanceof Element && target.matches('[data-fields] :is(input, textarea)');
  return key === 'Enter' && !shiftKey && !nativeEvent.isComposing && isField;
}

/** Notice that a draft was restored or the input was replaced. */
function DraftNotice({ restoredAt, undo, restart }: Pick<WizardForm<ConfigFields>, 'restoredAt' | 'undo' | 'restart'>) {
  const { t } = useTranslation();
  if (undo !== null)
    return (
      <Notice
        tone="ok"
        title={t('wizard:draft.replaced')}
        actions={<Button onClick={undo}>{t('wizard:draft.undo')}</Button>}
      />
    );
  if (restoredAt === null) return null;
  return (
    <div data-testid="wizard-restored">
      <Notice
        tone="ok"
        title={<Message id="wizard:draft.restored" elements={{ age: <Age at={restoredAt} /> }} />}
        actions={<Button onClick={restart}>{t('wizard:draft.restart')}</Button>}
      />
    </div>
  );
}
