import { useState } from 'preact/hooks';
import { toast } from '../components/toast';
import { ApiError, errorMessage } from './http';
import { refresh } from './use-data';

/** A request whose effect comes later resolves to a sentence that says so. */
type Change = (force: boolean) => Promise<unknown>;

export interface Action {
  busy: boolean;
  /** Resolves to whether the change succeeded. A forceable change that conflicts with a deployment can be repeated with force. */
  run(label: string, change: Change, options?: { forceable?: boolean }): Promise<boolean>;
}

/** Runs requests that change the cluster, and reports each outcome in a toast. */
export function useAction(): Action {
  const [busy, setBusy] = useState(false);
  const attempt = async (label: string, change: Change, forceable: boolean, force: boolean): Promise<boolean> => {
    setBusy(true);
    try {
      const outcome = await change(force);
      toast(typeof outcome === 'string' && outcome ? outcome : `${label}: done.`);
      return true;
    } catch (error) {
      const locked = forceable && error instanceof ApiError && error.status === 409;
      const override = { label: 'Override the deployment', run: () => void attempt(label, change, false, true) };
      toast(`${label}: ${errorMessage(error)}`, 'bad', locked ? override : undefined);
      return false;
    } finally {
      setBusy(false);
      refresh();
    }
  };
  return { busy, run: (label, change, options) => attempt(label, change, options?.forceable ?? false, false) };
}
