// Browses a cluster with TLS as a user who may only read the station orders.
//
// node dashboard-read-only.mjs API SERVER_CERTIFICATE USER PASSWORD
import assert from 'node:assert/strict';
import { X509Certificate, createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { launch, open, signIn } from './browser.mjs';

const [api, certificate, user, password] = process.argv.slice(2);
const key = new X509Certificate(readFileSync(certificate)).publicKey.export({ type: 'spki', format: 'der' });
const browser = await launch([`--ignore-certificate-errors-spki-list=${createHash('sha256').update(key).digest('base64')}`]);
try {
  const faults = [];
  const page = await open(browser, '', faults);
  await page.goto(`${api}/stations`);
  await signIn(page, user, password);
  await page.getByRole('link', { name: 'orders' }).first().waitFor();
  assert.doesNotMatch(await page.locator('main').innerText(), /salaries/);
  await page.goto(`${api}/stations/orders`);
  const message = page.locator('.newest a', { hasText: '4711' });
  await message.waitFor();
  assert.equal(await page.getByRole('button', { name: 'Send a message' }).count(), 0);
  await message.click();
  await page.locator('.json', { hasText: '"id": 4711' }).waitFor();
  assert.deepEqual(faults, []);
} finally {
  await browser.close();
}
