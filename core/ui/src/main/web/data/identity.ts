/** The access token. It is stored for this tab only and sent in a header, never in a URL or a cookie. */
import { Store } from './store';

const KEY = 'moorage.token';

/** Why the master wants a token, if it does. */
export const signInRequired = new Store<'missing' | 'rejected' | undefined>(undefined);

export const accessToken = (): string | null => sessionStorage.getItem(KEY);

export function signIn(token: string): void {
  sessionStorage.setItem(KEY, token);
  signInRequired.set(undefined);
}

export function signOut(): void {
  sessionStorage.removeItem(KEY);
  location.reload(); // Discards all loaded data.
}

/** Calls fetch with the access token. */
export async function request(path: string, init: RequestInit = {}): Promise<Response> {
  const token = accessToken();
  const headers = new Headers(init.headers);
  if (token) headers.set('authorization', `Bearer ${token}`);
  const response = await fetch(path, { cache: 'no-store', ...init, headers });
  if (response.status === 401 && accessToken() === token) {
    sessionStorage.removeItem(KEY);
    signInRequired.set(token ? 'rejected' : (signInRequired.get() ?? 'missing'));
  }
  return response;
}
