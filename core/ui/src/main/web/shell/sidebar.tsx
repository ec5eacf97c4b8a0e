import { Anchor, Monitor, Moon, Sun } from 'lucide';
import { Badge, Icon } from '../components';
import { useStore } from '../data/store';
import { useConnection } from '../data/summary';
import { Account } from './account';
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

export function Sidebar() {
  return (
    <aside class="sidebar">
      <div>
        <a class="brand" href="#/">
          <Icon icon={Anchor} /> Moorage
        </a>
        <GlobalSearch />
        <Navigation />
        <Account />
        <footer class="row">
          <Connection />
          <ThemeSwitch />
        </footer>
      </div>
    </aside>
  );
}
