import { useErrorBoundary, useLayoutEffect, useRef } from 'preact/hooks';
import { ConfirmHost, Notice, ToastHost } from '../components';
import { errorMessage } from '../data/http';
import { signInRequired } from '../data/identity';
import { singleSignOn } from '../data/single-sign-on';
import { useStore } from '../data/store';
import { KindLoader, useKinds } from '../workloads/kinds';
import { OutageBanner, RestoreBanner } from './banners';
import { areaTitle } from './navigation';
import { href, useRoute } from './router';
import { Page } from './routes';
import { Sidebar } from './sidebar';
import { SignInPage } from './sign-in';

/** Keeps the navigation usable when a page fails to render. */
function GuardedPage({ parts }: { parts: string[] }) {
  const [error] = useErrorBoundary((thrown) => reportError(thrown));
  return error ? <Notice tone="bad">Cannot show this page: {errorMessage(error)}. Reload to try again.</Notice> : <Page parts={parts} />;
}

function Shell() {
  const { parts } = useRoute();
  const path = href(parts);
  const main = useRef<HTMLElement>(null);
  const shownPath = useRef(path);
  useKinds(); // Titles and links depend on the declarations.
  const title = parts.length > 1 ? parts.at(-1) : areaTitle(parts[0]);
  useLayoutEffect(() => void (document.title = `${title} · Moorage`), [title]);
  useLayoutEffect(() => {
    if (shownPath.current === path) return; // After a page load, the first Tab reaches the skip link.
    shownPath.current = path;
    scrollTo(0, 0);
    main.current?.focus({ preventScroll: true });
  }, [path]);
  const skip = (event: Event) => {
    event.preventDefault(); // The hash holds the route.
    main.current?.focus();
  };
  return (
    <div class="shell">
      <a class="button skip-link" href="#main" onClick={skip}>
        Skip to content
      </a>
      <Sidebar />
      <main id="main" class="stack" tabIndex={-1} ref={main}>
        <OutageBanner />
        <RestoreBanner />
        <GuardedPage key={path} parts={parts} />
      </main>
      <KindLoader />
      <ConfirmHost />
      <ToastHost />
    </div>
  );
}

export function App() {
  const reason = useStore(signInRequired);
  if (useStore(singleSignOn).finishing) {
    return (
      <main>
        <p class="card sign-in" role="status">
          Signing in…
        </p>
      </main>
    );
  }
  return reason ? <SignInPage rejected={reason === 'rejected'} /> : <Shell />;
}
