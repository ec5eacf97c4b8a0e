/** A page of the manual. The build renders each Markdown file into a chunk of its own; see build/manual.mjs. */
import './manual.css';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { DownloadFailure, Loading } from '../components';
import { useQuery } from '../shell/router';

const load = async (page: string): Promise<string> => (await import(`../../../../../../docs/${page}.md`)).default;

/** Without a page, shows the table of contents. */
export function ManualPage({ page }: { page: string }) {
  const [html, setHtml] = useState<string>();
  const [failed, setFailed] = useState(false);
  const [section] = useQuery('section');
  useEffect(() => void load(page || 'README').then(setHtml, () => setFailed(true)), [page]);
  useLayoutEffect(() => {
    const heading = document.getElementById(`section-${section}`);
    heading?.scrollIntoView();
    heading?.focus();
  }, [html, section]);
  return (
    <>
      {page && (
        <a class="breadcrumb" href="#/manual">
          ‹ Contents
        </a>
      )}
      {failed && <DownloadFailure>Cannot load '{page || 'README'}': the manual has no such page, or the master is unreachable or was upgraded. Check the address and reload.</DownloadFailure>}
      {html ? <article class="manual" dangerouslySetInnerHTML={{ __html: html }} /> : !failed && <Loading />}
    </>
  );
}
