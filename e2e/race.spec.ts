/** The race view: one's own list of keys, raced in the background while the run goes on. */
import { clock, expect, openAt, openView, press, seconds, test } from './support';

test('a list of keys: bad lines are named, the rest is raced and can be followed; what was raced stays until the next is done', async ({
  page,
}) => {
  await openAt(page, 'cache-eviction', 1);
  const view = await openView(page, 'Test your keys');
  await expect(view.getByRole('heading')).toContainText('the most hits');
  const field = view.getByRole('textbox');
  await field.fill('a\nb\n\na\nc\n<b>x</b>');
  await view.getByRole('spinbutton', { name: 'Capacity' }).fill('2');
  await view.getByRole('button', { name: 'Test', exact: true }).click();
  await expect(view.getByText('On the list: 5 reads of 4 keys, 2 slots.')).toBeVisible();
  await expect(view.getByRole('alert')).toHaveText('Line 3 is empty.');
  await view.getByRole('button', { name: 'Read by read' }).click();
  await view.getByRole('button', { name: 'To the end' }).click();
  await expect(view.getByRole('status')).toHaveText(/^Read 5, key <b>x<\/b>: 0 hits, 12 misses\.$/);
  const lru = view.getByRole('row', { name: /^LRU/ });
  await expect(lru.getByRole('listitem')).toHaveText(['<b>x</b>a', 'c']);

  // A long race can be given up, and the run goes on all the while.
  await press(page, 'k');
  await view.getByRole('button', { name: 'Generate' }).click();
  await expect(view.getByRole('progressbar')).toBeVisible();
  await clock(page).toBeGreaterThan(await seconds(page));
  await view.getByRole('button', { name: 'Stop' }).click();
  await expect(view.getByRole('progressbar')).toBeHidden();
  await expect(view.getByText('On the list: 5 reads')).toBeVisible();

  await field.fill('\n\n');
  await view.getByRole('button', { name: 'Test', exact: true }).click();
  await expect(view.getByRole('alert')).toContainText('The text has no keys');
  await expect(view.getByText('On the list: 5 reads')).toBeVisible();
});

test('a file with columns: the keys are found and can be looked for elsewhere; what is not clear is asked @slow', async ({
  page,
}) => {
  await openAt(page, 'cache-eviction', 1);
  const view = await openView(page, 'Test your keys');
  await expect(view.getByRole('heading')).toContainText('the most hits');
  const give = async (name: string, content: Buffer): Promise<void> => {
    await view.getByLabel('File with keys').setInputFiles({ name, mimeType: 'text/csv', buffer: content });
  };
  // As PowerShell and Excel save it.
  await give('trace.csv', Buffer.from('\uFEFFtime;key\r\n1;a\r\n2;b\r\n3;a\r\n', 'utf16le'));
  await expect(view.getByText('On trace.csv: 3 reads of 2 keys')).toBeVisible();
  await expect(view.getByRole('alert')).toHaveText('Line 1 is the header and was left out.');
  const column = view.getByRole('combobox', { name: 'Keys of trace.csv' });
  await expect(column.getByRole('option', { selected: true })).toHaveText('key: a, b');
  await column.selectOption('time: 1, 2, 3');
  await expect(view.getByText('On trace.csv: 3 reads of 3 keys')).toBeVisible();

  await give('pairs.csv', Buffer.from('a,b\nc,d\na,b\nc,b'));
  const question = view.getByRole('group', { name: 'Which column of pairs.csv holds the keys?' });
  await question.getByRole('button', { name: 'column 1: a, c' }).click();
  await expect(view.getByText('On pairs.csv: 4 reads of 2 keys')).toBeVisible();

  await give('orders.csv', Buffer.from('ann,tea\nbob,jam\nann,egg\nbob,tea'));
  await expect(view.getByText('On orders.csv: 4 reads of 3 keys')).toBeVisible();
  await expect(view.getByRole('alert')).toHaveText(
    'The keys were taken from “column 2”, but they could be in “column 1”: check the values in the menu, and choose the right column.',
  );
  await view.getByRole('combobox', { name: 'Keys of orders.csv' }).selectOption('column 1: ann, bob');
  await expect(view.getByText('On orders.csv: 4 reads of 2 keys')).toBeVisible();
  await expect(view.getByRole('alert')).toBeHidden();

  await give('words.txt', Buffer.from('fetch tea\nflush tea\nfetch jam\nfetch egg'));
  await expect(view.getByRole('alert')).toContainText(
    'Whole lines were taken as keys, but they could be in “column 2”',
  );
  await give('memory.txt', Buffer.from('l 0xa018 2\ns 0xa040 3\nl 0xa040 1\nl 0xa018 3'));
  await expect(view.getByText('On memory.txt: 4 reads of 2 keys')).toBeVisible();
});
