import { Anchor, LogOut, Monitor, Moon, Sun } from 'lucide';
import { Badge, Icon } from '../components';
import { accessToken, signOut } from '../data/identity';
import { useStore } from '../data/store';
import { useConnection } from '../data/summary';
import { useData } from '../data/use-data';
import { GlobalSearch } from './global-search';
import { Navigation } from './navigation';
import { chooseTheme, themeChoice } from './theme';

function ThemeSwitch() {
  const chosen = useStore(themeChoice);
  return (
    <div class="segmented" role="group" aria-label="Theme">
      {Object.entries({ system: Monitor, light: Sun, dark: Moon }).map(([choice, icon]) => (
        <button type="button" title={`Use the ${choice} theme`} aria-pressed={choice === chosen} onClick={() => chooseTheme(choice)}>
          <Icon icon={icon} />
        </button>
      ))}
    </div>
  );
}

function Connection() {
  const state = useConnection();
  return (
    <span role="status" data-testid="connection">
      {state === 'lost' ? <Badge tone="bad">connection lost</Badge> : <Badge tone={state === 'live' ? 'good' : 'neutral'}>{state}</Badge>}
    </span>
  );
}

function SignedIn() {
  const principal = useData<{ principal?: string }>('/moorage/v1/access', { intervalMillis: 60_000 }).data?.principal;
  return (
    <div class="signed-in">
      {principal && (
        <small data-testid="principal">
          Signed in as <strong>{principal}</strong>
        </small>
      )}
      <button type="button" class="small" onClick={signOut}>
        <Icon icon={LogOut} /> Sign out
      </button>
    </div>
  );
}

export function Sidebar() {
  return (
    <aside class="sidebar">
      <div>
        <a class="brand" href="#/cluster">
          <Icon icon={Anchor} /> Moorage
        </a>
        <GlobalSearch />
        <Navigation />
        {accessToken() && <SignedIn />}
        <footer class="row">
          <Connection />
          <ThemeSwitch />
        </footer>
      </div>
    </aside>
  );
}
