import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** The license texts of the npm packages that contain the given source files. */
export function licenseNotices(sources) {
  const directories = new Set(sources.flatMap((path) => path.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  const notices = [...directories].sort().map((directory) => {
    const { name, version } = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));
    const file = readdirSync(directory).find((entry) => /^licen[sc]e/i.test(entry));
    if (!file) throw new Error(`Cannot bundle package '${name}': it has no license file.`);
    return `===== ${name} ${version} =====\n\n${readFileSync(join(directory, file), 'utf8').trim()}\n`;
  });
  return ['The Moorage console includes the following software.\n', ...notices].join('\n');
}
