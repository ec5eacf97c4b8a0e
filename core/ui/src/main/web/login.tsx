/** What stands in place of every page while the master asks who looks. */
import { useState } from 'preact/hooks';
import { signIn, signInRequired } from './data/identity';
import { useStore } from './data/store';

export const useAsked = (): boolean => useStore(signInRequired) !== undefined;

export function LoginPage({ then }: { then: () => void }) {
  const [token, setToken] = useState('');
  return (
    <section class="login">
      <h1>Authentication required</h1>
      <p>
        Run <code>moor token create NAME</code> on the master host to get a token. The browser stores it until you close this tab.
      </p>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          signIn(token.trim());
          then();
        }}
      >
        <label>
          Token{' '}
          <input
            type="password"
            autocomplete="off"
            required
            value={token}
            onInput={(event) => setToken(event.currentTarget.value)}
            data-testid="token"
          />
        </label>{' '}
        <button type="submit">Sign in</button>
      </form>
    </section>
  );
}
