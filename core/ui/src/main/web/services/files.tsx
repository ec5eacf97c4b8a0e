/** The configuration files of an app, or of a pod's containers. */
import { Card } from '../components';
import type { AppOrPod, Files } from './definition';

interface ConfigFile {
  title: string;
  text: string;
  template: boolean;
  onChange?: string;
}

const listed = (files: Files = {}, prefix = ''): ConfigFile[] =>
  Object.entries(files).map(([path, file]) => ({ title: prefix + path, template: true, ...(typeof file === 'string' ? { text: file } : file) }));

export const configFiles = ({ files, containers = [] }: AppOrPod): ConfigFile[] => [
  ...listed(files),
  ...containers.flatMap((container) => listed(container.files, `${container.name}: `)),
];

export function ConfigFiles({ files }: { files: ConfigFile[] }) {
  return (
    <>
      <p class="muted">The files as they are defined. Each task gets its own copy, with the templates filled in.</p>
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
