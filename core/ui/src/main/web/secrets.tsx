/** The names of the stored secrets, and the secrets that tasks are waiting for. */
import { useAnswer } from './live';
import { Badge, Moment, Table, useNow } from './pieces';

interface Secrets {
  secrets: { name: string; role: string; updatedAt: string; keyAvailable: boolean }[];
  waiting: { message: string }[];
}

export function SecretsPage() {
  const { value, problem } = useAnswer<Secrets>('/moorage/v1/secrets');
  const now = useNow();
  const messages = new Set(problem ? [problem] : value?.waiting.map((wait) => wait.message));
  return (
    <>
      <h1>Secrets</h1>
      <p class="dim">
        Store a secret with <code>moor secret set NAME</code>. Values cannot be read back.
      </p>
      {[...messages].map((message) => (
        <p key={message} class="note bad">
          {message}
        </p>
      ))}
      <Table title="Secrets" head={['Name', 'Role', 'Updated', 'State']}>
        {value?.secrets.map((secret) => (
          <tr key={`${secret.role} ${secret.name}`} data-testid="secret">
            <th scope="row">{secret.name}</th>
            <td>{secret.role}</td>
            <td>
              <Moment iso={secret.updatedAt} now={now} />
            </td>
            <td>{secret.keyAvailable ? <Badge word="ok" tone="good" /> : <Badge word="key missing" tone="bad" />}</td>
          </tr>
        ))}
      </Table>
    </>
  );
}
