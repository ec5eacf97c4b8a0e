/** The logs and files of a task. */
import { File, Folder } from 'lucide';
import { ActionButton, ClientTable, type Column, Icon, Loaded, Loading, type Tab, Tabs, Time } from '../components';
import { useData } from '../data/use-data';
import { formatBytes, shortTaskId } from '../format';
import { LogSearch, LogViewer, TimesToggle } from '../logs/viewer';
import type { FileEntry, FileList } from '../schema';
import { setQuery, useQuery } from '../shell/router';
import { type Place, baseName, download, logPath, sandboxPath } from './api';
import { useFailureTail } from './failure';
import { hasFailed, useTaskRun } from './history-api';

const STREAMS = ['stdout', 'stderr'];
const BOTH = 'both';

export const sandboxTabs = (place: Place): Tab[] => [
  { id: 'logs', title: 'Logs', render: () => <Logs place={place} /> },
  { id: 'files', title: 'Files', render: () => <Files place={place} /> },
];

export const Sandbox = ({ place }: { place: Place }) => <Tabs label="Sandbox" param="view" tabs={sandboxTabs(place)} />;

/** Until the user chooses a stream, a failed task shows the one with its error. */
function Logs({ place }: { place: Place }) {
  const [chosen] = useQuery('stream');
  const { data: run, loading } = useTaskRun(chosen ? undefined : place);
  const tail = useFailureTail(hasFailed(run) ? place : undefined);
  const stream = chosen || (hasFailed(run) ? tail?.stream : !loading && 'stdout');
  if (!stream) return <Loading />;
  if (stream === BOTH) return <CombinedLogs places={[place]} />;
  return (
    <LogViewer place={place} path={logPath(place, stream)}>
      <StreamChoice stream={stream} />
    </LogViewer>
  );
}

function StreamChoice({ stream }: { stream: string }) {
  return (
    <div class="segmented" role="group" aria-label="Stream">
      {[...STREAMS, BOTH].map((name) => (
        <button type="button" aria-pressed={name === stream} onClick={() => setQuery({ stream: name })}>
          {name}
        </button>
      ))}
    </div>
  );
}

/** Several logs side by side, under one search. */
export function CombinedLogs({ places }: { places: Place[] }) {
  const stream = useQuery('stream')[0] || 'stdout';
  const shown = places.flatMap((place) => (stream === BOTH ? STREAMS : [stream]).map((name) => ({ place, name })));
  return (
    <div class="section">
      <div class="row">
        <StreamChoice stream={stream} />
        <LogSearch />
        <TimesToggle />
      </div>
      <div class="log-grid">
        {shown.map(({ place, name }) => (
          <LogViewer key={`${place.taskId} ${name}`} compact place={place} path={logPath(place, name)}>
            <strong>{places.length > 1 ? `${shortTaskId(place.taskId)} ${name}` : name}</strong>
          </LogViewer>
        ))}
      </div>
    </div>
  );
}

const openDirectory = (dir: string) => setQuery({ dir, file: undefined, 'files.q': undefined, 'files.page': undefined });

function Files({ place }: { place: Place }) {
  const [directory] = useQuery('dir');
  const [file] = useQuery('file');
  const names = directory.split('/').filter(Boolean);
  return (
    <>
      <nav class="row" aria-label="Path">
        {['Sandbox', ...names].map((name, depth) => (
          <>
            <button type="button" class="link" onClick={() => openDirectory(names.slice(0, depth).join('/'))}>
              {name}
            </button>
            <span class="muted">/</span>
          </>
        ))}
        <strong>{baseName(file)}</strong>
      </nav>
      {file ? <LogViewer listed place={place} path={file} /> : <Directory place={place} path={directory} />}
    </>
  );
}

const isFile = ({ directory, unreadable }: FileEntry): boolean => !directory && !unreadable;

function Directory({ place, path }: { place: Place; path: string }) {
  const result = useData<FileList>(sandboxPath('files', place, path), { intervalMillis: 5_000 });
  const columns: Column<FileEntry>[] = [
    {
      id: 'name',
      title: 'Name',
      value: (entry) => baseName(entry.path),
      cell: (entry) =>
        entry.unreadable ? (
          <span>
            {baseName(entry.path)} <small>{entry.unreadable === 'link' ? 'symbolic link, not followed' : 'not a regular file'}</small>
          </span>
        ) : (
          <button type="button" class="link" onClick={() => (entry.directory ? openDirectory(entry.path) : setQuery({ file: entry.path, find: undefined }))}>
            <Icon icon={entry.directory ? Folder : File} />
            {baseName(entry.path) + (entry.directory ? '/' : '')}
          </button>
        ),
    },
    {
      id: 'size',
      title: 'Size',
      numeric: true,
      value: (entry) => (isFile(entry) ? entry.size : 0),
      cell: (entry) => isFile(entry) && formatBytes(entry.size),
    },
    {
      id: 'modified',
      title: 'Modified',
      value: (entry) => entry.modifiedMillis,
      cell: (entry) => <Time iso={new Date(entry.modifiedMillis).toJSON()} />,
    },
    {
      id: 'actions',
      title: 'Actions',
      numeric: true,
      cell: (entry) =>
        isFile(entry) && (
          <ActionButton label={`Download ${baseName(entry.path)}`} class="small" run={() => download(place, entry.path)}>
            Download
          </ActionButton>
        ),
    },
  ];
  return (
    <Loaded result={result}>
      {({ files }) => (
        <ClientTable
          title="Files"
          prefix="files."
          columns={columns}
          rows={files}
          rowKey={(entry) => entry.path}
          defaultSort="name"
          empty="This directory is empty."
        />
      )}
    </Loaded>
  );
}
