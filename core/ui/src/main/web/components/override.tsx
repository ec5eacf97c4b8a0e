import { useState } from 'preact/hooks';
import { ApiError } from '../data/http';

/** For a form whose change a deployment can block. The checkbox appears after the first such rejection. */
export function useOverride() {
  const [locked, setLocked] = useState(false);
  const [force, setForce] = useState(false);
  return {
    attempt: (change: (force: boolean) => Promise<unknown>) =>
      change(force).catch((cause: unknown) => {
        if (!(cause instanceof ApiError && 'deployments' in cause.body)) throw cause;
        setLocked(true);
        throw new Error('A deployment is in progress. Wait for it to finish, or override it.', { cause });
      }),
    checkbox: locked && (
      <label class="row">
        <input type="checkbox" checked={force} onChange={(event) => setForce(event.currentTarget.checked)} />
        Override the deployment
      </label>
    ),
  };
}
