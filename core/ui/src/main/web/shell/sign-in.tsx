import { Anchor } from 'lucide';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Field, Icon, Notice } from '../components';
import { apiPath } from '../data/http';
import { signIn } from '../data/identity';
import { singleSignOn, startSingleSignOn } from '../data/single-sign-on';
import { useStore } from '../data/store';
import { useData } from '../data/use-data';
import type { LoginMethods } from '../schema';

export function SignInPage({ rejected }: { rejected: boolean }) {
  const offered = useData<LoginMethods>(apiPath('login'), { intervalMillis: 30_000 }).data?.singleSignOn;
  const { error } = useStore(singleSignOn);
  const input = useRef<HTMLInputElement>(null);
  const company = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => (input.current?.value ? input : offered ? company : input).current?.focus(), [offered]);
  const submit = (event: Event) => {
    event.preventDefault();
    singleSignOn.set({});
    signIn(input.current?.value.trim() ?? '');
  };
  return (
    <main>
      <form class="card stack sign-in" onSubmit={submit}>
        <div class="brand">
          <Icon icon={Anchor} /> Moorage
        </div>
        <h1>Authentication required</h1>
        {(error || rejected) && <Notice tone="bad">{error ?? 'The token is invalid, expired or revoked.'}</Notice>}
        {offered && (
          <button ref={company} type="button" class="primary" onClick={startSingleSignOn}>
            Sign in with your company account
          </button>
        )}
        <p class="muted">
          {offered ? 'Or run' : 'Run'} <code>moor token create NAME --admin</code> on the master host to get a token. The browser stores it until you close this tab.
        </p>
        <Field label="Token">
          <input ref={input} type="password" autocomplete="off" required pattern="\s*[!-~]+\s*" title="ASCII characters without spaces" data-testid="token" />
        </Field>
        <button class={offered ? undefined : 'primary'}>Sign in</button>
      </form>
    </main>
  );
}
