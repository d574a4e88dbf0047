// Takes the manual's picture of the dashboard's overview: node dashboard-screenshot.mjs API FILE
import { launch, open, signIn } from './browser.mjs';

const [api, file] = process.argv.slice(2);
const browser = await launch();
const faults = [];
const page = await open(browser, '', faults, { colorScheme: 'light', reducedMotion: 'reduce' });
await page.goto(`${api}/`);
await signIn(page);
await page.waitForSelector('h1');
await page.evaluate(() => globalThis.document.fonts.ready);
await page.screenshot({ path: file });
await browser.close();
process.stderr.write(faults.map(fault => `${fault}\n`).join(''));
process.exit(faults.length > 0 ? 1 : 0);
