/** A plugin's own tab: a sandboxed frame that reaches only that plugin's routes and never sees the token. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { Empty, Loaded, Notice, PageHeader } from '../components';
import { request } from '../data/identity';
import type { PluginTab } from '../schema';
import { useCatalog } from '../workloads/kinds';

const HEADERS = ['accept', 'content-type', 'last-event-id'];

/** Redirects are errors, because they would carry the token to another route. */
async function requestOwn(tab: PluginTab, path: string, init: RequestInit): Promise<Response> {
  const url = new URL(path, location.origin + tab.path);
  const own = tab.paths.some((prefix) => `${url.pathname}/`.startsWith(`${prefix}/`));
  if (url.origin !== location.origin || !own || url.pathname.includes('//')) {
    throw new Error(`The page of plugin '${tab.plugin}' may only request ${tab.paths.join(', ')}.`);
  }
  return request(url.href, { ...init, redirect: 'error' });
}

/** Performs one moorage.fetch. The frame pulls each chunk, so a stream is not buffered here. */
async function relay(tab: PluginTab, { data, ports: [port] }: MessageEvent, closed: AbortSignal): Promise<void> {
  if (!port) return;
  const cancel = new AbortController();
  const fail = (error: unknown) => port.postMessage({ error: String(error) });
  const open = async () => {
    const response = await requestOwn(tab, data.path, {
      method: data.method,
      body: data.body,
      headers: (data.headers as [string, string][]).filter(([name]) => HEADERS.includes(name)),
      signal: AbortSignal.any([closed, cancel.signal]),
    });
    const headers: [string, string][] = [];
    response.headers.forEach((value, name) => headers.push([name, value]));
    port.postMessage({ status: response.status, headers });
    return response.body?.getReader();
  };
  const reader = open();
  const pull = async () => port.postMessage({ value: (await (await reader)?.read())?.value });
  port.onmessage = (message) => (message.data === 'cancel' ? cancel.abort() : pull().catch(fail));
  await reader.catch(fail);
}

function PluginFrame({ tab }: { tab: PluginTab }) {
  const frame = useRef<HTMLIFrameElement>(null);
  const [loaded, setLoaded] = useState(false);
  const [problem, setProblem] = useState<string>();
  useEffect(() => {
    if (!loaded) return undefined;
    const closed = new AbortController();
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = (message) => void relay(tab, message, closed.signal);
    requestOwn(tab, tab.path, { signal: closed.signal })
      .then(async (response) => {
        if (!response.ok) throw new Error(`The plugin returned status ${response.status}.`);
        const html = await response.text();
        frame.current?.contentWindow?.postMessage(html, '*', [port2]); // An opaque origin has no name.
      })
      .catch((error: Error) => setProblem(error.message));
    return () => {
      closed.abort();
      port1.close();
    };
  }, [loaded]);
  return (
    <>
      <PageHeader title={tab.title} description={`Provided by plugin ${tab.plugin}. Never enter your token in the frame below.`} />
      {problem && <Notice tone="bad">Cannot load the page: {problem}</Notice>}
      <iframe
        ref={frame}
        class="plugin-page"
        title={tab.title}
        sandbox="allow-scripts allow-forms"
        src="/moorage/ui/plugin-frame.html"
        onLoad={() => setLoaded(true)}
      />
    </>
  );
}

export function PluginPage({ id }: { id: string }) {
  return (
    <Loaded result={useCatalog()}>
      {({ pages }) => {
        const tab = pages.find(({ plugin }) => plugin === id);
        return tab ? <PluginFrame tab={tab} /> : <Empty>No such plugin page.</Empty>;
      }}
    </Loaded>
  );
}
