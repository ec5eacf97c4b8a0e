/** The tokens and renewing credentials that the user may revoke. */
import { ClientTable, type Column, Loaded, Time } from '../components';
import { apiPath } from '../data/http';
import { useData } from '../data/use-data';
import type { Token, TokenList } from '../schema';

function access(token: Token): string {
  if (token.principal.startsWith('join:')) return 'join';
  const writes = token.roles.length === 0 ? 'admin' : 'read-write';
  return token.renewing ?? (token.readOnly ? 'read-only' : writes);
}

const COLUMNS: Column<Token>[] = [
  { id: 'name', title: 'Name', value: (token) => token.principal },
  { id: 'roles', title: 'Roles', value: (token) => token.roles.join(', ') || 'all' },
  { id: 'access', title: 'Access', value: access },
  { id: 'expires', title: 'Expires', value: (token) => token.expiresAt, cell: (token) => (token.renewing ? 'never (renewing)' : <Time iso={token.expiresAt} />) },
];

export function Tokens() {
  return (
    <Loaded result={useData<TokenList>(apiPath('tokens'))}>
      {({ tokens }) => <ClientTable title="Tokens" defaultSort="name" columns={COLUMNS} rows={tokens} rowKey={({ id }) => id} empty="No tokens." />}
    </Loaded>
  );
}
