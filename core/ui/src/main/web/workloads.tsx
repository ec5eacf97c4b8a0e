/** The list and detail pages for workloads of any kind. */
import { useState } from 'preact/hooks';
import { call } from './api';
import { useAnswer } from './live';
import { Badge, type Deed, Outcome, Table, type Tone, confirm, taskTone, taskWord, useDeed } from './pieces';
import { Sandbox } from './sandbox';

export const WORKLOADS = '/moorage/v1/workloads';
const ROWS_MAX = 200;

export interface Kind {
  name: string;
  frameworkId: string;
}

interface Component {
  name: string;
  ready: number;
  desired: number;
  scalable: boolean;
}

interface Summary {
  id: string;
  role: string;
  state: string;
  message: string;
  components: Component[];
}

interface Detail extends Summary {
  endpoints: { name: string; address: string }[];
  hints: { title: string; command: string }[];
  tasks: { id: string; component: string; agentId: string; state: string }[];
  waiting: { id: string; waiting: number; sentences: string[]; nearestMiss?: { sentence: string } }[];
  definition?: unknown;
}

const TONES: Record<string, Tone> = { READY: 'good', SUCCEEDED: 'good', FAILED: 'bad', WAITING: 'calm' };

const State = ({ state }: { state: string }) => <Badge word={state.toLowerCase()} tone={TONES[state] ?? 'busy'} />;

const More = ({ total }: { total: number }) =>
  total > ROWS_MAX ? <p class="dim">{`Showing ${ROWS_MAX} of ${total}.`}</p> : null;

function KindList({ kind, filter }: { kind: string; filter: string }) {
  const { value, problem } = useAnswer<{ workloads: Summary[] }>(`${WORKLOADS}/${kind}`);
  const workloads = (value?.workloads ?? []).filter(({ id }) => id.includes(filter));
  return (
    <section>
      <h2>{kind}</h2>
      {problem && <p class="note bad">{problem}</p>}
      {value && workloads.length === 0 && <p class="dim">None.</p>}
      {workloads.length > 0 && (
        <Table title={`Workloads of kind ${kind}`} head={['Workload', 'State', 'Ready', 'Role', 'Message']}>
          {workloads.slice(0, ROWS_MAX).map((workload) => (
            <tr key={workload.id}>
              <th scope="row">
                <a href={`#/workloads/${kind}/${encodeURIComponent(workload.id)}`}>{workload.id}</a>
              </th>
              <td>
                <State state={workload.state} />
              </td>
              <td>{workload.components.map(({ name, ready, desired }) => `${name} ${ready}/${desired}`).join(', ')}</td>
              <td>{workload.role}</td>
              <td>{workload.message}</td>
            </tr>
          ))}
        </Table>
      )}
      <More total={workloads.length} />
    </section>
  );
}

export function WorkloadsPage({ kinds }: { kinds: Kind[] }) {
  const [filter, setFilter] = useState('');
  return (
    <>
      <h1>Workloads</h1>
      <input type="search" aria-label="Filter by ID" placeholder="Filter by ID" onInput={(e) => setFilter(e.currentTarget.value)} />
      {kinds.map(({ name }) => (
        <KindList key={name} kind={name} filter={filter} />
      ))}
    </>
  );
}

function Scale({ path, component: { name, desired }, deed }: { path: string; component: Component; deed: Deed }) {
  const [count, setCount] = useState(String(desired));
  const submit = (event: Event) => {
    event.preventDefault();
    deed.run(`Scale ${name}`, (forced) => call('PATCH', `${path}?force=${forced}`, { component: name, count: Number(count) }));
  };
  return (
    <form class="row" onSubmit={submit}>
      <input type="number" min={0} required aria-label={`Count of ${name}`} value={count} onInput={(e) => setCount(e.currentTarget.value)} />
      <button disabled={deed.busy}>Scale {name}</button>
    </form>
  );
}

function Tasks({ tasks, frameworkId }: { tasks: Detail['tasks']; frameworkId: string }) {
  const [chosen, setChosen] = useState<Detail['tasks'][number]>();
  return (
    <>
      <h2>Tasks</h2>
      <Table title="Tasks" head={['Task', 'Component', 'State', 'Agent']}>
        {tasks.slice(0, ROWS_MAX).map((task) => (
          <tr key={task.id}>
            <th scope="row">
              <button type="button" class="link" aria-pressed={task.id === chosen?.id} onClick={() => setChosen(task)}>
                {task.id}
              </button>
            </th>
            <td>{task.component}</td>
            <td>
              <Badge word={taskWord(task.state)} tone={taskTone(task.state)} />
            </td>
            <td>{task.agentId}</td>
          </tr>
        ))}
      </Table>
      <More total={tasks.length} />
      {chosen && <Sandbox key={chosen.id} place={{ frameworkId, taskId: chosen.id, agentId: chosen.agentId }} />}
    </>
  );
}

function Usage({ workload }: { workload: Detail }) {
  const link = (address: string) => (
    <a href={address} target="_blank" rel="noopener noreferrer">
      {address}
    </a>
  );
  return (
    <dl>
      {workload.endpoints.slice(0, ROWS_MAX).map(({ name, address }) => (
        <>
          <dt>{name}</dt>
          <dd>{/^https?:\/\//.test(address) ? link(address) : address}</dd>
        </>
      ))}
      {workload.hints.map(({ title, command }) => (
        <>
          <dt>{title}</dt>
          <dd>
            <code>{command}</code>
          </dd>
        </>
      ))}
    </dl>
  );
}

export function WorkloadPage({ kind, id }: { kind: Kind; id: string }) {
  // Encoding the slashes keeps an ID with dot segments from addressing another route.
  const path = `${WORKLOADS}/${kind.name}/${encodeURIComponent(id)}`;
  const { value: workload, problem } = useAnswer<Detail>(path);
  const deed = useDeed();
  const remove = () =>
    confirm({
      title: `Remove ${id}?`,
      text: 'Its tasks will be killed.',
      yes: 'Remove workload',
      then: () => deed.run(`Remove ${id}`, () => call('DELETE', path).then(() => (location.hash = '#/workloads'))),
    });
  return (
    <>
      <h1 class="long">{id}</h1>
      <Outcome deed={deed} />
      {problem && <p class="note bad">{problem}</p>}
      {workload && (
        <>
          <div class="row">
            <State state={workload.state} />
            <span>{`Kind ${kind.name}, role ${workload.role}. ${workload.message}`}</span>
            <button type="button" class="danger" disabled={deed.busy} onClick={remove}>
              Remove
            </button>
          </div>
          {workload.waiting
            .filter((work) => work.waiting > 0)
            .map((work) => (
              <p key={work.id} class="note busy">
                {[`${work.id}: ${work.waiting} waiting.`, ...work.sentences, work.nearestMiss?.sentence].join(' ')}
              </p>
            ))}
          {workload.endpoints.length + workload.hints.length > 0 && <h2>Access</h2>}
          <Usage workload={workload} />
          <h2>Components</h2>
          <Table title="Components" head={['Component', 'Ready', 'Actions']}>
            {workload.components.map((component) => (
              <tr key={component.name}>
                <th scope="row">{component.name}</th>
                <td>{`${component.ready} of ${component.desired}`}</td>
                <td>{component.scalable && <Scale key={component.desired} path={path} component={component} deed={deed} />}</td>
              </tr>
            ))}
          </Table>
          <Tasks tasks={workload.tasks} frameworkId={kind.frameworkId} />
          {workload.definition !== undefined && (
            <details>
              <summary>Definition</summary>
              <pre class="card">{JSON.stringify(workload.definition, null, 2)}</pre>
            </details>
          )}
        </>
      )}
    </>
  );
}
