/** The versions of a workload of any kind, their differences, and rollbacks. */
import { type Column, Dialog, DialogButton, FormDialog, Loaded, Table, Time } from '../components';
import { withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { CodeView } from '../editor/view';
import type { WorkloadDiff, WorkloadVersions } from '../schema';
import { runAction } from './actions';

type Version = WorkloadVersions['versions'][number];

function Changes({ path, from, to }: { path: string; from: string; to: string }) {
  const result = useData<WorkloadDiff>(withQuery(path, { view: 'diff', from, to }), { intervalMillis: Infinity });
  return <Loaded result={result}>{({ before, after }) => <CodeView label="Changes" before={before} value={after} />}</Loaded>;
}

function columns(path: string, versions: Version[], mayRollBack: boolean): Column<Version>[] {
  const current = versions[0]?.version ?? '';
  const buttons = ({ version }: Version) => {
    const older = versions[versions.findIndex((other) => other.version === version) + 1]?.version;
    return (
      <div class="row">
        {older && (
          <DialogButton text="Changes" label={`Changes of ${version}`}>
            {(close) => (
              <Dialog wide title={`Changes of ${version}`} onClose={close}>
                <Changes path={path} from={older} to={version} />
              </Dialog>
            )}
          </DialogButton>
        )}
        {mayRollBack && version !== current && (
          <DialogButton text="Roll back" label={`Roll back to ${version}`}>
            {(close) => (
              <FormDialog wide danger title={`Roll back to ${version}`} submit="Roll back workload" onSubmit={() => runAction(path, 'rollback', { to: version })} onClose={close}>
                <p>This restores the definition of {version}, but keeps the number of instances.</p>
                <Changes path={path} from={current} to={version} />
              </FormDialog>
            )}
          </DialogButton>
        )}
      </div>
    );
  };
  return [
    { id: 'version', title: 'Version', value: ({ version }) => version },
    { id: 'at', title: 'Created', cell: ({ at }) => <Time iso={at} /> },
    { id: 'author', title: 'By', value: ({ author }) => author },
    { id: 'changed', title: 'Changed', value: ({ changed }) => changed.join(', ') },
    { id: 'actions', title: 'Actions', cell: buttons },
  ];
}

export function VersionTable({ path, mayRollBack }: { path: string; mayRollBack: boolean }) {
  const result = useData<WorkloadVersions>(withQuery(path, { view: 'versions', definitions: false }), { intervalMillis: 5_000 });
  return (
    <Loaded result={result}>
      {({ versions }) => <Table title="Versions" rows={versions} rowKey={({ version }) => version} columns={columns(path, versions, mayRollBack)} />}
    </Loaded>
  );
}
