// Every page of the dashboard, in both sizes, light and dark: no serious finding of axe-core, nothing wider than the
// screen or cut off without a tooltip (in English for light, in German for dark), and what clients sent is text, whatever it looks like.
//
// node dashboard-look.mjs API [FOLDER]; FOLDER gets a picture of each.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { SIZES, launch, open, signIn } from './browser.mjs';
import { GROUP, STATION, seed } from './dashboard-seed.mjs';

const [api, folder] = process.argv.slice(2);
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const PAGES = {
  overview: '/',
  stations: '/stations',
  station: `/stations/${STATION}`,
  message: `/stations/${STATION}/messages/1:1`,
  groups: '/groups',
  group: `/groups/${STATION}/${GROUP}`,
  'dead-letters': '/dead-letters',
  cluster: '/cluster',
};

/** Runs in the browser. Returns the texts that extend beyond an ancestor which clips them and has no tooltip. */
function clippedTexts() {
  const { document, getComputedStyle } = globalThis;
  const walker = document.createTreeWalker(document.querySelector('main'), globalThis.NodeFilter.SHOW_TEXT);
  const clipped = [];
  while (walker.nextNode()) {
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    const text = range.getBoundingClientRect();
    let clip = walker.currentNode.parentElement;
    while (clip && getComputedStyle(clip).overflowX === 'visible') {
      clip = clip.parentElement;
    }
    if (text.width > 0 && clip && getComputedStyle(clip).overflowX === 'hidden' && !clip.title) {
      const box = clip.getBoundingClientRect();
      if (text.left < box.left - 1 || text.right > box.right + 1) {
        clipped.push(walker.currentNode.textContent.trim());
      }
    }
  }
  return clipped;
}

await seed(api);

const browser = await launch();
const faults = [];

async function judge(page, name) {
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
  if (wide > 0) {
    faults.push(`${name} is ${wide} px wider than the screen`);
  }
  faults.push(...(await page.evaluate(clippedTexts)).map(text => `${name} cuts off "${text}"`));
  const found = await page.evaluate(() => globalThis.axe.run(document, { resultTypes: ['violations'] }));
  found.violations.filter(one => one.impact === 'serious' || one.impact === 'critical')
    .forEach(one => faults.push(`${name}: ${one.help}: ${one.nodes.map(node => `${node.html} ${node.failureSummary}`).slice(0, 3).join('\n  ')}`));
}

for (const size of Object.keys(SIZES)) {
  for (const colorScheme of ['light', 'dark']) {
    // The page's policy lets no script in but its own; the judge comes by the browser's back door.
    const page = await open(browser, size, faults, { colorScheme, locale: colorScheme === 'light' ? 'en-GB' : 'de-DE', reducedMotion: 'reduce', bypassCSP: true });
    await page.addInitScript(axe);
    await page.goto(`${api}/`);
    await page.waitForSelector('form');
    await judge(page, `sign-in${size} ${colorScheme}`);
    if (folder) await page.screenshot({ path: `${folder}/sign-in${size}-${colorScheme}.png` });
    await signIn(page);
    for (const [name, path] of Object.entries(PAGES)) {
      await page.goto(api + path);
      await page.waitForSelector('h1');
      await page.evaluate(() => document.fonts.ready);
      await judge(page, `${name}${size} ${colorScheme}`);
      if (folder) await page.screenshot({ path: `${folder}/${name}${size}-${colorScheme}.png` });
    }
    await page.context().close();
  }
}

await browser.close();
process.stdout.write(`${Object.keys(PAGES).length + 1} pages, ${faults.length} faults\n${faults.join('\n')}\n`);
process.exit(faults.length > 0 ? 1 : 0);
