// A browser for the scripts that look at the dashboard: Chromium as the system has it, driven by Playwright.
import { accessSync, constants } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright-core';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
export const SIZES = { '': { width: 1280, height: 800 }, '-phone': { width: 390, height: 844 } };

/** The path in CHROMIUM, or the first of its names on the PATH. */
function program() {
  const isProgram = path => {
    try {
      accessSync(path, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  };
  const found = [process.env.CHROMIUM, ...(process.env.PATH ?? '').split(':').flatMap(folder => NAMES.map(name => join(folder, name)))]
    .find(path => path && isProgram(path));
  if (!found) {
    throw new Error('no Chromium on the PATH, nor in CHROMIUM');
  }
  return found;
}

export const launch = (args = []) => chromium.launch({ executablePath: program(), args: ['--disable-gpu', ...args] });

/** Patience of every wait, also on a machine that is slow now. */
export const PATIENCE = Number(process.env.PATIENCE ?? 180_000);

/**
 * A page that nobody has signed in to yet.
 *
 * @param size key of SIZES
 * @param faults gets whatever the browser complains of, but for refusals that the page shows itself
 */
export async function open(browser, size, faults, options = {}) {
  const context = await browser.newContext({ viewport: SIZES[size], locale: 'en-GB', ...options });
  const page = await context.newPage();
  page.setDefaultTimeout(PATIENCE);
  page.on('pageerror', error => faults.push(error.stack));
  page.on('console', message => {
    if (message.type() === 'error' && !/Failed to load resource/.test(message.text())) {
      faults.push(message.text());
    }
  });
  return page;
}

export async function signIn(page, user = 'root', password = 'memphis') {
  await page.fill('[name=username]', user);
  await page.fill('[name=password]', password);
  await page.click('form button.main');
  await page.waitForSelector('header');
}
