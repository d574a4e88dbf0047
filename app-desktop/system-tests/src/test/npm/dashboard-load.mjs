// What the dashboard costs a browser: the first view, pages on which 1,000 stations change at every look, and an hour of
// them, which invented answers and a faster clock make short. A benchmark: it prints figures and judges nothing.
//
// Started by `./bench dashboard`: node dashboard-load.mjs API
import { launch, open, signIn } from './browser.mjs';

const api = process.argv[2];
const STATIONS = 1000;
const HOUR = 3_600_000;
const LOOKS = 30;
let look = 0;

const rate = at => (at * 7 + look * 13) % 900;
const row = at => ({
  name: `station-${at}`, partitions: 3, replicas: 3, messages: look * 1000 + at, bytes: at, inPerSecond: rate(at), outPerSecond: rate(at),
  groups: 2, maxLag: rate(at + 1), maxLagGroup: 'billing', lagTrend: 0, deadLetters: at % 50 ? 0 : look, retention: '', schema: '', sync: 'always',
  createdAtMillis: 1, tags: [],
});
const group = at => ({
  station: `station-${at}`, group: 'billing', members: 1, lag: rate(at), undelivered: rate(at), ackPending: 0, oldestMillis: Date.now(),
  trendPerSecond: 0, caughtUpInMillis: null, outPerSecond: 1, settledPerSecond: 1, deadLetters: 0,
  diagnosis: { kind: 'KEEPS_UP', count: null, millis: null, partition: null, member: null }, recent: Array.from({ length: 60 }, (_, step) => rate(step)),
});
const many = make => Array.from({ length: STATIONS }, (_, at) => make(at));

const browser = await launch();
const faults = [];
const page = await open(browser, '', faults);
const devtools = await page.context().newCDPSession(page);
await devtools.send('Performance.enable');
await devtools.send('Network.enable');
let received = 0;
devtools.on('Network.loadingFinished', ({ encodedDataLength }) => { received += encodedDataLength; });
await page.addInitScript(() => {
  globalThis.tasks = [];
  new PerformanceObserver(list => globalThis.tasks.push(...list.getEntries().map(entry => Math.round(entry.duration)))).observe({ type: 'longtask', buffered: true });
});
await page.goto(`${api}/`);
await signIn(page);

received = 0;
await devtools.send('Network.clearBrowserCache');
const started = performance.now();
await page.goto(`${api}/`);
await page.waitForSelector('.figures');
process.stdout.write(`first view: ${Math.round(performance.now() - started)} ms, ${Math.round(received / 1000)} kB\n`);

await page.route('**/api/console/stations?*', route => { look++; return route.fulfill({ json: { stations: many(row), next: null, ageMillis: 1, missing: [] } }); });
await page.route('**/api/console/groups?*', route => { look++; return route.fulfill({ json: { groups: many(group), total: STATIONS, lag: 1, notRead: 0, unread: 0, ageMillis: 1, missing: [] } }); });

const heap = async () => {
  await devtools.send('HeapProfiler.collectGarbage');
  const { metrics } = await devtools.send('Performance.getMetrics');
  const value = name => metrics.find(metric => metric.name === name).value;
  return `${(value('JSHeapUsedSize') / 1e6).toFixed(1)} MB, ${value('Nodes')} nodes, ${value('JSEventListeners')} listeners`;
};

for (const place of ['/stations', '/groups']) {
  await page.clock.install();
  await page.goto(api + place);
  await page.waitForSelector('tbody tr');
  await page.evaluate(() => { globalThis.tasks.length = 0; });
  const before = await heap();
  const first = look;
  for (let at = 0; at < LOOKS; at++) {
    const now = look;
    await page.clock.runFor(HOUR / LOOKS);
    while (look === now) {
      await new Promise(done => { setTimeout(done, 20); });
    }
  }
  const tasks = await page.evaluate(() => globalThis.tasks);
  process.stdout.write(`${place}: ${look - first} looks at ${STATIONS} rows, an hour of the page's clock; tasks above 50 ms: ${tasks.join(' ') || 'none'}; heap ${before} -> ${await heap()}\n`);
}
await browser.close();
faults.forEach(fault => process.stdout.write(`the browser complained: ${fault}\n`));
