import { Anchor } from 'lucide';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Field, Icon, Notice } from '../components';
import { signIn } from '../data/identity';

export function SignInPage({ rejected }: { rejected: boolean }) {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => input.current?.focus(), []);
  const submit = (event: Event) => {
    event.preventDefault();
    signIn(input.current?.value.trim() ?? '');
  };
  return (
    <main>
      <form class="card stack sign-in" onSubmit={submit}>
        <div class="brand">
          <Icon icon={Anchor} /> Moorage
        </div>
        <h1>Authentication required</h1>
        <p class="muted">
          Run <code>moor token create NAME</code> on the master host to get a token. The browser stores it until you close this tab.
        </p>
        {rejected && <Notice tone="bad">The token is invalid, expired or revoked.</Notice>}
        <Field label="Token">
          <input ref={input} type="password" autocomplete="off" required pattern="\s*[!-~]+\s*" title="ASCII characters without spaces" data-testid="token" />
        </Field>
        <button class="primary">Sign in</button>
      </form>
    </main>
  );
}
