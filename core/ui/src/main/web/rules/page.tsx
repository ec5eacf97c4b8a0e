/** The launch policy, ACLs and principals in force. Only administrators may read them. */
import { Card, ClientTable, type Column, Empty, Loaded, Notice, PageHeader, type Tab, Table, Tabs, Time, roleColumn } from '../components';
import { apiPath } from '../data/http';
import { useData } from '../data/use-data';
import type { ReservedPrefix, RuleStatus, Rules } from '../schema';
import { Settings } from './settings';
import { Tokens } from './tokens';

const TITLES: Record<RuleStatus['kind'], string> = {
  launchPolicy: 'Launch policy',
  acls: 'ACLs',
  credentials: 'Principals',
  oidcGroups: 'Single sign-on groups',
};

const COLUMNS: Column<RuleStatus>[] = [
  { id: 'kind', title: 'File', cell: (file) => <strong>{TITLES[file.kind]}</strong> },
  { id: 'stored', title: 'Kept in', value: (file) => (file.stored ? 'Registry' : 'Flags') },
  { id: 'source', title: 'Source', value: (file) => file.source },
  { id: 'author', title: 'Changed by', value: (file) => file.author },
  { id: 'writtenAt', title: 'Changed', cell: (file) => <Time iso={file.writtenAt} /> },
];

const NAME: Column<string> = { id: 'name', title: 'Name', value: (name) => name };

const PREFIX_COLUMNS: Column<ReservedPrefix>[] = [
  { id: 'path', title: 'Prefix', value: (prefix) => prefix.path, cell: (prefix) => <code>{prefix.path}</code> },
  { ...roleColumn, value: (prefix) => prefix.role },
];

/** Shows a file as the operator wrote it, with its comments. */
function Content({ file: { kind, text, principalNames } }: { file: RuleStatus }) {
  if (principalNames) {
    return <ClientTable title="Principals" defaultSort="name" columns={[NAME]} rows={principalNames} rowKey={(name) => name} empty="No principal has a password." />;
  }
  return (
    <Card>
      {text === undefined ? <Empty>This file is not set.</Empty> : <pre class="code" tabIndex={0} data-testid={kind}>{text}</pre>}
    </Card>
  );
}

function tabs({ files, idPrefixes }: Rules): Tab[] {
  const prefixes = () => (
    <ClientTable title="Reserved IDs" defaultSort="path" columns={PREFIX_COLUMNS} rows={idPrefixes} rowKey={({ path, role }) => `${path} ${role}`} empty="The launch policy reserves no IDs." />
  );
  return files.flatMap((file) => [
    { id: file.kind, title: TITLES[file.kind], count: file.principalNames?.length, render: () => <Content file={file} /> },
    ...(file.kind === 'launchPolicy' ? [{ id: 'prefixes', title: 'Reserved IDs', count: idPrefixes.length, render: prefixes }] : []),
  ]);
}

export function RulesPage() {
  const result = useData<Rules>(apiPath('rules'), { intervalMillis: 10_000 });
  const version = result.data && `Version ${result.data.version}. `;
  return (
    <>
      <PageHeader title="Rules" description={[version, 'Change them with ', <code>moor rules apply</code>, ' and ', <code>moor settings set</code>, '.']} />
      <Loaded result={result}>
        {(rules) => (
          <>
            {rules.files.map(({ kind, warning }) => warning && <Notice key={kind} tone="warn">{warning}</Notice>)}
            <Table title="Rule files" columns={COLUMNS} rows={rules.files} rowKey={(file) => file.kind} />
            <Tabs label="Rules" tabs={[...tabs(rules), { id: 'tokens', title: 'Tokens', render: () => <Tokens /> }, { id: 'settings', title: 'Settings', render: () => <Settings /> }]} />
          </>
        )}
      </Loaded>
    </>
  );
}
