import { readFileSync } from 'node:fs';

export const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] };

/** What a user does in the playground. The page needs the permissions of `CLIPBOARD`. */
export function controls(page) {
  const idle = () => page.locator('.playground[aria-busy=false]').waitFor();
  const button = (name) => page.getByRole('button', { name, exact: true });
  const click = (name) => button(name).click();
  const field = (name) => page.getByRole('textbox', { name });

  async function fill(name, text) {
    await field(name).fill(text);
    await idle();
  }

  async function select(kind) {
    await page.getByRole('radio', { name: kind }).check();
    await idle();
  }

  async function paste(kind, text) {
    await select(kind);
    await page.evaluate((pasted) => navigator.clipboard.writeText(pasted), text);
    await field('Input').press('ControlOrMeta+a');
    await page.keyboard.press('ControlOrMeta+v');
    await idle();
  }

  async function pasteValues(text) {
    await paste('Chart values', text);
    await page.getByRole('combobox', { name: 'Chart' }).selectOption('bitnami/redis');
    await fill('Chart version', '20.1.0');
  }

  async function append(text) {
    await field('Input').press('ControlOrMeta+End');
    await page.keyboard.insertText(text);
    await idle();
  }

  async function deleteLastLines(count) {
    await field('Input').press('ControlOrMeta+End');
    for (let line = 0; line < count; line++) await page.keyboard.press('Shift+ArrowUp');
    await page.keyboard.press('Delete');
    await idle();
  }

  async function downloaded(tab) {
    await click(tab);
    const [download] = await Promise.all([page.waitForEvent('download'), click('Download')]);
    return readFileSync(await download.path(), 'utf8');
  }

  async function copied(tab) {
    await click(tab);
    await page.getByRole('button', { name: /^Cop(y|ied)$/ }).click();
    await button('Copied').waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  }

  /** The text of a tab, also while an error prevents copying it. */
  async function shown(tab) {
    await click(tab);
    const pane = page.getByRole('region', { name: 'Results' });
    const lines = pane.locator('.report > div, .editor:visible .cm-line');
    return (await lines.allTextContents()).join('\n');
  }

  const problems = async (severity) =>
    (await page.locator(`.problems .${severity}`).allInnerTexts()).join('\n');

  const typing = { field, fill, select, paste, pasteValues, append, deleteLastLines };
  return { ...typing, idle, button, click, downloaded, copied, shown, problems };
}
