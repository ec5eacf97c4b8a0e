/** The configuration files of a workload, or of its containers. */
import { Card } from '../components';
import type { Definition } from './definitions';

type Files = Record<string, string | { text?: string; template?: boolean; onChange?: string }>;

interface ConfigFile {
  title: string;
  /** Absent for a secret. */
  text?: string;
  template: boolean;
  onChange?: string;
}

const listed = (files: Files = {}, prefix = ''): ConfigFile[] =>
  Object.entries(files).map(([path, file]) => ({ title: prefix + path, template: true, ...(typeof file === 'string' ? { text: file } : file) }));

export function ConfigFiles({ definition }: { definition: Definition }) {
  const { files: own, containers = {} } = definition as { files?: Files; containers?: Record<string, { files?: Files }> };
  const files = [...listed(own), ...Object.entries(containers).flatMap(([name, container]) => listed(container.files, `${name}: `))].filter(({ text }) => text !== undefined);
  if (files.length === 0) return null;
  return (
    <>
      <p class="muted">The configuration files as they are defined. Each task gets its own copy, with the templates filled in.</p>
      {files.map(({ title, text, template, onChange }) => (
        <Card key={title} title={title} actions={(!template || onChange) && <span class="count">{template ? `on change: ${onChange}` : 'not a template'}</span>}>
          <pre class="code" tabIndex={0}>
            {text}
          </pre>
        </Card>
      ))}
    </>
  );
}
