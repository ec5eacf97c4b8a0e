/** Signs in at the identity provider. The attempt stays in this tab, so a link from another sign-in has no effect. */
import type { CreatedToken, LoginStart } from '../schema';
import { ApiError, apiPath, call, errorMessage } from './http';
import { accessToken, signIn, signInRequired, signOut } from './identity';
import { Store } from './store';

const KEY = 'moorage.login';
const FAILOVER_MILLIS = 30_000;
const RETRY_MILLIS = 1_000;
const LOGOUT_MILLIS = 5_000;

interface Pending {
  attempt: string;
  state: string;
  /** The page to return to. */
  hash: string;
}

export const singleSignOn = new Store<{ finishing?: boolean; error?: string }>({});

export async function startSingleSignOn(): Promise<void> {
  try {
    const { url, attempt, state } = await call<LoginStart>('GET', apiPath('login', 'start'));
    sessionStorage.setItem(KEY, JSON.stringify({ attempt, state, hash: location.hash } satisfies Pending));
    location.assign(url);
  } catch (error) {
    singleSignOn.set({ error: errorMessage(error) });
  }
}

/** Handles the provider's redirect, if it loaded this page. */
export async function finishSingleSignOn(): Promise<void> {
  const query = new URLSearchParams(location.search);
  if (!query.has('state')) return;
  const pending = JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as Pending | null;
  sessionStorage.removeItem(KEY);
  const own = pending?.state === query.get('state') ? pending : undefined;
  history.replaceState(null, '', `/${own?.hash ?? ''}`); // Keeps the code out of the history.
  dispatchEvent(new HashChangeEvent('hashchange'));
  if (!own && accessToken()) return;
  singleSignOn.set({ finishing: true });
  try {
    if (!own) throw new Error('This sign-in was not started in this tab. Sign in again.');
    if (query.has('error')) throw new Error(`The identity provider reported '${query.get('error')}'. ${query.get('error_description') ?? ''}`);
    signIn((await redeem(own, query.get('code') ?? '')).token);
    singleSignOn.set({});
  } catch (error) {
    signInRequired.set('missing');
    singleSignOn.set({ error: errorMessage(error) });
  }
}

/** Waits for a failover. A repeated request is safe, because an attempt gives at most one token. */
async function redeem({ attempt, state }: Pending, code: string): Promise<CreatedToken> {
  const deadline = Date.now() + FAILOVER_MILLIS;
  for (;;) {
    try {
      return await call<CreatedToken>('POST', apiPath('login', 'finish'), { attempt, state, code });
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 503) || Date.now() > deadline) throw error;
      await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
    }
  }
}

/** The tab discards the token even if no master can revoke it. */
export async function revokeAndSignOut(): Promise<void> {
  const headers = { authorization: `Bearer ${accessToken()}` };
  await fetch(apiPath('logout'), { method: 'POST', headers, signal: AbortSignal.timeout(LOGOUT_MILLIS) }).catch(() => undefined);
  signOut();
}
