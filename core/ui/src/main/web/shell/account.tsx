import { LogIn, LogOut } from 'lucide';
import { Icon } from '../components';
import { accessToken, signInRequired, signOut } from '../data/identity';
import { useIdentity } from '../data/rights';
import { revokeAndSignOut } from '../data/single-sign-on';
import type { Rights } from '../schema';

function describeAccess({ roles, readOnly, operator }: Rights): string {
  const confined = roles.length > 0 && `${roles.length > 1 ? 'Roles' : 'Role'} ${roles.join(', ')}`;
  if (readOnly) return confined ? `${confined}, read-only` : 'Read-only';
  return confined || (operator ? 'Operator' : 'Limited by ACLs');
}

/** Who is signed in. It is empty on a master without authentication. */
export function Account() {
  const rights = useIdentity().data;
  if (accessToken()) {
    return (
      <section class="signed-in" aria-label="Account">
        <div>
          {rights?.principal && (
            <>
              <small data-testid="principal">
                Signed in as <strong>{rights.principal}</strong>
              </small>
              <small data-testid="access">{describeAccess(rights)}</small>
            </>
          )}
        </div>
        <button type="button" class="small" onClick={rights && !rights.principal?.startsWith('sso:') ? signOut : revokeAndSignOut}>
          <Icon icon={LogOut} /> Sign out
        </button>
      </section>
    );
  }
  return rights?.signInToChange ? (
    <button type="button" class="small" onClick={() => signInRequired.set('missing')}>
      <Icon icon={LogIn} /> Sign in to make changes
    </button>
  ) : null;
}
