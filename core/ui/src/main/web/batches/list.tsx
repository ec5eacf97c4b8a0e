import { PageHeader } from '../components';
import { CreateLink } from '../workloads/columns';
import { StoredList } from './stored';
import { BatchTable } from './table';

export function BatchesPage() {
  return (
    <>
      <PageHeader title="Batch and workflows" description="Task arrays and workflows that run to completion.">
        <CreateLink kind="batch" noun="batch job" />
      </PageHeader>
      <BatchTable title="Batch jobs" empty="No batch jobs or workflows yet." />
      <StoredList />
    </>
  );
}
