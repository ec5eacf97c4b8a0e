/** The names of the stored secrets, and the secrets that tasks are waiting for. */
import { Badge, ClientTable, type Column, Loaded, Notice, PageHeader, Time, roleColumn, timeColumn } from '../components';
import { apiPath } from '../data/http';
import { useData } from '../data/use-data';
import { plural } from '../format';
import type { Secret, SecretKey, SecretList } from '../schema';

const status = (secret: Secret): string => (secret.keyAvailable ? 'ok' : 'key missing');

const COLUMNS: Column<Secret>[] = [
  { id: 'name', title: 'Name', value: (secret) => secret.name, cell: (secret) => <strong>{secret.name}</strong> },
  { ...roleColumn, value: (secret) => secret.role },
  { id: 'version', title: 'Version', numeric: true, value: (secret) => secret.version },
  { id: 'status', title: 'Status', value: status, cell: (secret) => <Badge tone={secret.keyAvailable ? 'good' : 'bad'}>{status(secret)}</Badge> },
  timeColumn('updatedAt', 'Updated', (secret) => secret.updatedAt),
];

function LastRotation({ rotation: { rotatedAt, pending, mastersWithoutKey } }: { rotation: SecretKey }) {
  return (
    <Notice tone={pending > 0 || mastersWithoutKey.length > 0 ? 'warn' : 'info'}>
      The encryption key was rotated <Time iso={rotatedAt} />. {pending > 0 ? `Still encrypted with an older key: ${plural(pending, 'secret')}.` : 'All secrets use the new key.'}
      {mastersWithoutKey.length > 0 && ` Masters without the key: ${mastersWithoutKey.join(', ')}.`}
    </Notice>
  );
}

export function SecretsPage() {
  return (
    <>
      <PageHeader title="Secrets" description={['Store a secret with ', <code>moor secret set NAME</code>, '. Values cannot be read back.']} />
      <Loaded result={useData<SecretList>(apiPath('secrets'))}>
        {({ secrets, waiting, key }) => (
          <>
            {[...new Set(waiting.map((wait) => wait.message))].map((message) => (
              <Notice key={message} tone="warn">
                {message}
              </Notice>
            ))}
            {key && <LastRotation rotation={key} />}
            <ClientTable title="Secrets" defaultSort="name" columns={COLUMNS} rows={secrets} rowKey={({ role, name }) => `${role} ${name}`} empty="No secrets yet." />
          </>
        )}
      </Loaded>
    </>
  );
}
