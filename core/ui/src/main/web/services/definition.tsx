import type { Fact } from '../components';
import { DefinitionView, type Requested, code, describeResources, pairs } from '../editor/view';
import type { Service } from './api';

interface Container {
  name: string;
  image?: { id: string };
  exec?: { command: { shell?: string; argv?: string[] } };
  resources: Requested;
}

interface AppOrPod extends Requested {
  cmd?: string;
  args?: string[];
  container?: { docker?: { image: string } };
  containers?: Container[];
  healthChecks?: { protocol: string; path?: string; command?: { value: string } }[];
  env?: Record<string, unknown>;
  environment?: Record<string, unknown>;
  labels?: Record<string, string>;
}

const containerFact = ({ name, image, exec, resources }: Container): Fact => [
  `Container ${name}`,
  <>
    {image?.id} {code(exec?.command.shell ?? exec?.command.argv?.join(' '))}
    <small>{describeResources(resources)}</small>
  </>,
];

export function ServiceDefinition({ service }: { service: Service }) {
  const facts = (app: AppOrPod): Fact[] => [
    ['Command', code(app.cmd ?? app.args?.join(' '))],
    ['Image', code(app.container?.docker?.image)],
    ['Per instance', describeResources(app)],
    ...(app.containers ?? []).map(containerFact),
    ['Health checks', app.healthChecks?.map((check) => `${check.protocol} ${check.path ?? check.command?.value ?? ''}`).join(', ')],
    ['Environment', pairs(app.env ?? app.environment)],
    ['Labels', pairs(app.labels)],
    ['Version', service.version],
  ];
  return <DefinitionView kind={service.kind} id={service.id} facts={facts} />;
}
