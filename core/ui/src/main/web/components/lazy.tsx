import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { DownloadFailure, Loading } from './notice';

/** A component whose code is downloaded when it is first shown. */
export function lazy<P extends object>(load: () => Promise<ComponentType<P>>): ComponentType<P> {
  let Component: ComponentType<P> | undefined;
  return (props: P) => {
    const [settled, setSettled] = useState(false);
    useEffect(() => {
      void load()
        .then((loaded) => (Component = loaded), console.error)
        .then(() => setSettled(true));
    }, []);
    if (Component) return <Component {...props} />;
    if (!settled) return <Loading />;
    return <DownloadFailure>Cannot load this part of the console: the master is unreachable or was upgraded. Reload the page.</DownloadFailure>;
  };
}
