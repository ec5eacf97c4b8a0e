import { type Column, PageHeader, QuerySelect, ServerTable, severityColumn } from '../components';
import type { Query } from '../data/http';
import { formatTime } from '../format';
import type { ChangeRow, Subject } from '../schema';
import { subjectHref } from '../shell/links';
import { useQuery } from '../shell/router';

const TYPES: Subject['type'][] = ['workload', 'task', 'agent', 'framework', 'role', 'plugin', 'secret', 'token', 'master', 'cluster'];

export const eventKey = ({ at, message }: ChangeRow): string => `${at} ${message}`;

export const EventLink = ({ event }: { event: ChangeRow }) => (
  <a class="quiet" href={subjectHref(event.subject)}>
    {event.message}
  </a>
);

const COLUMNS: Column<ChangeRow>[] = [
  { id: 'at', title: 'Time', sortable: true, cell: ({ at }) => <time dateTime={at}>{formatTime(at)}</time> },
  severityColumn,
  { id: 'type', title: 'Type', value: (event) => event.subject.kind ?? event.subject.type },
  { id: 'message', title: 'Event', cell: (event) => <EventLink event={event} /> },
];

const eventList = { title: 'Events', path: '/moorage/v1/lists/changes', defaultSort: '-at', columns: COLUMNS, rowKey: eventKey, empty: 'No recent events.' };

export const EventTable = (props: { filter: Query; prefix: string }) => <ServerTable {...eventList} {...props} />;

export function EventsPage() {
  const [type] = useQuery('type');
  return (
    <>
      <PageHeader title="Events" description="Recent changes in the cluster. Tasks appear only when they fail or are lost." />
      <ServerTable {...eventList} filter={{ type }}>
        <QuerySelect name="type" options={TYPES} />
      </ServerTable>
    </>
  );
}
