import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from 'playwright-core';

/** Starts the installed Chromium or Chrome, headless. */
export function launch() {
  const executablePath =
    process.env.CHROMIUM ??
    ['google-chrome', 'chromium']
      .flatMap((name) => process.env.PATH.split(delimiter).map((folder) => join(folder, name)))
      .find(existsSync);
  if (executablePath === undefined)
    throw new Error('Chromium is not on PATH: run `apt-get install chromium`, or set CHROMIUM');
  return chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
}
