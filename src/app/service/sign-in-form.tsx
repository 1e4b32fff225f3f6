import { useEffect, useRef, useState, type SubmitEvent } from 'react';
import { signInToService, type SignInFault } from '#state/sign-in/service-access.ts';
import { Button } from '#ui/button.tsx';
import { TextField } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

interface SignInFormProps {
  readonly method: 'password' | 'token';
  /** No other way in is offered before it. */
  readonly isPrimary: boolean;
}

/** The fields are uncontrolled, because some password managers fill them without events. */
export function SignInForm({ method, isPrimary }: SignInFormProps) {
  const { t } = useTranslation();
  const form = useRef<HTMLFormElement>(null);
  const [state, setState] = useState<SignInFault | 'sending' | null>(null);
  useEffect(() => {
    if (isPrimary) form.current?.querySelector('input')?.focus();
  }, [isPrimary]);

  const submit = async (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (state === 'sending') return;
    const field = (name: string) => form.current?.querySelector<HTMLInputElement>(`input[name="${name}"]`);
    const [name = '', secret = ''] = [field('username')?.value, field(method)?.value];
    setState('sending');
    const fault = await signInToService(
      method === 'token' ? { kind: method, token: secret } : { kind: method, name, password: secret },
    );
    // Password managers take a new document as the sign of success. It also holds nothing of the person before.
    if (fault === null) location.reload();
    else setState(fault);
    if (fault?.kind !== 'wrong') return;
    field(method)?.focus();
    field(method)?.select();
  };

  return (
    <form ref={form} method="post" onSubmit={(event) => void submit(event)} className="flex max-w-sm flex-col gap-4">
      {method === 'password' && (
        <TextField
          label={t('service:form.name')}
          name="username"
          autoComplete="username"
          autoCapitalize="none"
          required
        />
      )}
      <TextField
        label={t(`service:form.${method}`)}
        name={method}
        type="password"
        autoComplete={method === 'password' ? 'current-password' : 'off'}
        required
      />
      {state !== null && state !== 'sending' && (
        <Notice
          tone="warn"
          announce
          title={t(`service:form.fault.${state.kind === 'wrong' ? method : state.kind}`, { seconds: state.seconds })}
        />
      )}
      <Button
        type="submit"
        {...(isPrimary && { look: 'primary' })}
        className="self-start"
        aria-busy={state === 'sending'}
      >
        {t(state === 'sending' ? 'service:form.sending' : 'service:form.submit')}
      </Button>
    </form>
  );
}
