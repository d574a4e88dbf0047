// Loads a module as if only the named packages had been installed: links them and their declared dependencies from this
// folder's node_modules into an empty directory. Needs no registry.
//
// node declared-packages.mjs EMPTY_DIRECTORY MODULE PACKAGE...
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const [directory, module, ...requested] = process.argv.slice(2);
const here = dirname(fileURLToPath(import.meta.url));
const { packages } = JSON.parse(readFileSync(join(here, 'package-lock.json'), 'utf8'));

/** The lock file's entry that `name` resolves to from the package at `from`. */
function resolve(from, name) {
  const nested = `${from && `${from}/`}node_modules/${name}`;
  return nested in packages || from === '' ? nested : resolve(from.replace(/\/?node_modules\/(@[^/]+\/)?[^/]+$/, ''), name);
}

// A set also iterates over the entries that are added on the way.
const installed = new Set(requested.map(name => resolve('', name)));
for (const path of installed) {
  Object.keys(packages[path].dependencies ?? {}).forEach(name => installed.add(resolve(path, name)));
}
for (const path of [...installed].filter(one => !one.includes('/node_modules/'))) {
  mkdirSync(dirname(join(directory, path)), { recursive: true });
  symlinkSync(join(here, path), join(directory, path), 'junction');
}
execFileSync(process.execPath, ['--preserve-symlinks', '--no-global-search-paths', '-e', `require(${JSON.stringify(module)})`],
  { cwd: directory, env: { ...process.env, NODE_PATH: '' }, stdio: 'inherit' });
rmSync(join(directory, 'node_modules'), { recursive: true });
