// Checks that the German texts of the dashboard have every key of the English ones, and that each key which a page
// uses exists. Also checks the German banner for a full disk, and how an estimate is rounded.
//
// node dashboard-texts.mjs WEB_DIRECTORY EMPTY_DIRECTORY
import assert from 'node:assert/strict';
import { copyFileSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [web, scratch] = process.argv.slice(2);
// Node.js reads .js files as modules only in a package of that type.
writeFileSync(join(scratch, 'package.json'), '{"type":"module"}');
['en.js', 'de.js', 'figures.js'].forEach(file => copyFileSync(join(web, file), join(scratch, file)));
const { en } = await import(pathToFileURL(join(scratch, 'en.js')));
const { de } = await import(pathToFileURL(join(scratch, 'de.js')));
const { estimate } = await import(pathToFileURL(join(scratch, 'figures.js')));

const keys = texts => Object.entries(texts).flatMap(([key, value]) =>
  (typeof value === 'object' ? keys(value).map(inner => `${key}.${inner}`) : [key]));
const has = (texts, key) => key.split('.').reduce((value, part) => value?.[part], texts) !== undefined;

assert.deepEqual(keys(en).filter(key => !has(de, key)), [], 'missing in German');
const used = readdirSync(web).filter(file => file.endsWith('.js'))
  .flatMap(file => [...readFileSync(join(web, file), 'utf8').matchAll(/(?<![\w.])t\.(\w+(?:\.\w+)*)/g)].map(match => match[1]));
assert.ok(used.length > 100);
assert.deepEqual(used.filter(key => !has(de, key)), [], 'used, but not defined');

const diskBanner = (...kinds) => de.trouble({ kind: 'DISK_FULL', stations: ['orders'], nodes: [] },
  [{ id: 1, health: null }, { id: 2, health: { problems: kinds.map(kind => ({ kind })) } }]);
assert.match(diskBanner('disk-limit'), /^Das Plattenlimit ist auf Knoten 2 erreicht\./);
assert.match(diskBanner('disk-limit', 'disk-full'), /^Eine Platte ist voll\./);

const shown = (millis, lowMillis, highMillis) => estimate(millis, { lowMillis, highMillis }).replaceAll('\u00a0', ' ');
assert.equal(shown(40_000, 33_300, 50_000), '≈ 40 s (33–50 s)');
assert.equal(shown(140_000, 116_000, 179_000), '≈ 2.3 min (1.9–3 min)');
assert.equal(shown(300, 250, 375), '≈ 1 s');
assert.equal(shown(null, null, null), '–');
