'use strict';

// Shows the rows below /tables. Rows are users' data, so they become only text nodes, and the
// address of the page never has a key.

const PAGE_ROWS = 25;
const MAX_CELL = 200;
const MARKS = ['$integer', '$decimal', '$float', '$bytes'];
const PARKED = '9223372036854775807';
const number = new Intl.NumberFormat('en');
const byId = (id) => document.getElementById(id);

let table = null;
let index = null;
let range = {}; // the parameters of the last search
let pages = []; // where each page up to the shown one begins, and how many rows precede it
let following = null; // the same for the next page
let newest = 0; // Only the answer to the newest request is shown.

function element(name, content, className) {
  const made = document.createElement(name);
  made.append(...[content].flat());
  if (className) {
    made.className = className;
  }
  return made;
}

function say(message, isProblem) {
  byId('message').textContent = visible(message);
  byId('message').className = isProblem ? 'problem' : '';
}

/** Returns an answer that has read something, even no row, and otherwise throws the reason. */
async function ask(path, parameters = {}) {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value));
  let answer;
  try {
    answer = await fetch(`${new URL(path, location.origin + location.pathname)}?${query}`, { signal: AbortSignal.timeout(15000) });
  } catch {
    throw new Error('This member does not respond. Check that its process is running, or open the page of another.');
  }
  if (!answer.ok && !answer.headers.has('Paxos-Slot')) {
    const reason = (await answer.text()).trim();
    throw new Error(`${reason.charAt(0).toUpperCase()}${reason.slice(1)}.`);
  }
  return answer;
}

/** Escapes the characters that are invisible, or that would reorder the text, as TerminalText does. */
function visible(text) {
  return text.replace(/(?![\n\t])[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu,
    (it) => `\\u${it.codePointAt(0).toString(16).padStart(4, '0')}`);
}

function textOf(value, indent) {
  const mark = value && MARKS.find((it) => Object.hasOwn(value, it));
  return visible(mark ? value[mark] : typeof value === 'string' ? value : JSON.stringify(value, null, indent));
}

/** Returns the names and values that a row has beside its key. */
function partsOf(row) {
  if (table.kind === 'timers') {
    const time = new Date(typeof row.value === 'number' ? row.value : NaN);
    return new Map([['deadline', textOf(row.value) === PARKED ? 'parked' : time.toJSON() ?? row.value]]);
  }
  return new Map(table.hasRecords ? Object.entries(row.value) : [['value', row.value]]);
}

function content(value, indent) {
  if (value === undefined || value === null || value === '') {
    return element('span', value === '' ? 'empty' : 'none', 'absent');
  }
  const text = textOf(value, indent);
  return indent ? text : text.slice(0, MAX_CELL).replaceAll('\n', '↵');
}

function open(line) {
  const row = JSON.parse(line);
  byId('row-title').textContent = 'key' in row ? `${table.name} ${textOf(row.key).slice(0, MAX_CELL)}` : table.name;
  byId('parts').replaceChildren(...[...partsOf(row)].flatMap(([name, value]) => [element('dt', visible(name)), element('dd', content(value, 2))]));
  byId('json').textContent = line;
  byId('row').showModal();
}

function showRows(lines) {
  const rows = lines.map((it) => JSON.parse(it));
  const parts = rows.map(partsOf);
  const columns = [...new Set(parts.flatMap((it) => [...it.keys()]))];
  const isNumber = (name) => parts.every((it) => !it.has(name) || typeof it.get(name) === 'number');
  const classes = columns.map((it) => (isNumber(it) ? 'number' : ''));
  byId('columns').replaceChildren(element('th', table.key ? 'key' : ''), ...columns.map((it, i) => element('th', visible(it), classes[i])));
  byId('rows').replaceChildren(...rows.map((row, at) => {
    const key = element('td', element('button', 'key' in row ? content(row.key) : 'Open'));
    const made = element('tr', [key, ...columns.map((it, i) => element('td', content(parts[at].get(it)), classes[i]))]);
    made.addEventListener('click', () => String(getSelection()) || open(lines[at]));
    return made;
  }));
  byId('grid').hidden = !rows.length;
}

/** Returns how many rows the search has. A member counts a large range on disk only in part. */
async function totalOf(path) {
  const { count, partialCount } = await (await ask(`${path}/count`, { from: range.from, prefix: range.prefix, index: index?.name })).json();
  return count === undefined ? `more than ${number.format(partialCount)}` : number.format(count);
}

/** Shows the last of some pages. With a key, it also opens that row. */
async function show(wanted, key) {
  const request = ++newest;
  const path = `tables/${encodeURIComponent(table.name)}`;
  const start = wanted.at(-1);
  try {
    const answer = await ask(`${path}/rows`, { ...range, index: index?.name, limit: PAGE_ROWS, after: start.after });
    const lines = (await answer.text()).split('\n').filter(Boolean);
    const exact = key ? await ask(`${path}/row`, { key }).catch(() => null) : null; // A part of a key has no row.
    const found = exact?.ok ? (await exact.text()).trim() : null;
    const total = start.total ?? await totalOf(path);
    if (request !== newest) {
      return;
    }
    start.total = total;
    const after = answer.headers.get('Paxos-Next');
    pages = wanted;
    following = after && { after, rows: start.rows + lines.length, total };
    showRows(lines);
    byId('pager').hidden = !lines.length && pages.length === 1;
    byId('previous').disabled = pages.length === 1;
    byId('next').disabled = !following;
    byId('position').textContent = lines.length ? `Rows ${number.format(start.rows + 1)} to ${number.format(start.rows + lines.length)} of ${total}` : '';
    const isWhole = !range.from && !range.prefix && pages.length === 1;
    if (found) {
      say('');
      open(found);
    } else if (!lines.length) {
      say(isWhole ? `${index ? 'This index' : table.name} has no rows.` : 'No rows match.');
    } else {
      say(exact ? 'No row has this key. These rows follow it.' : '');
    }
  } catch (e) {
    if (request === newest) {
      showRows([]);
      byId('pager').hidden = true;
      say(e.message, true);
    }
  }
}

/** Saves all pages of the last search as one file, or nothing if one of them fails. */
async function download() {
  const { name } = table;
  const selection = { ...range, index: index?.name, format: 'csv', limit: 1000 };
  const parts = [];
  let rows = 0;
  let after = null;
  byId('download').disabled = true;
  try {
    do {
      const answer = await ask(`tables/${encodeURIComponent(name)}/rows`, { ...selection, after });
      parts.push(await answer.blob());
      rows += Number(answer.headers.get('Paxos-Count'));
      after = answer.headers.get('Paxos-Next');
      say(`Reading ${name}: ${number.format(rows)} rows so far.`);
    } while (after);
    const file = element('a', []);
    file.href = URL.createObjectURL(new Blob(parts, { type: 'text/csv' }));
    file.download = `${name}.csv`;
    file.click();
    setTimeout(() => URL.revokeObjectURL(file.href), 60000);
    say(`${file.download} has ${number.format(rows)} ${rows === 1 ? 'row' : 'rows'}.`);
  } catch (e) {
    say(`Nothing was saved. ${e.message}`, true);
  } finally {
    byId('download').disabled = false;
  }
}

function search() {
  const key = byId('key').value;
  byId('reverse').checked &&= !key; // The rows that follow a key are above it.
  range = { from: key, prefix: byId('prefix').value, reverse: byId('reverse').checked };
  show([{ rows: 0 }], index ? '' : key);
}

function link(ofTable, ofIndex) {
  const source = ofIndex ?? ofTable;
  const made = element('a', [element('span', source.name), element('span', number.format(source.rows), 'size')], ofIndex ? 'index' : '');
  made.href = `#${new URLSearchParams(ofIndex ? { table: ofTable.name, index: ofIndex.name } : { table: ofTable.name })}`;
  made.title = `${source.kind}, ${number.format(source.bytes)} bytes`;
  if (source === (index ?? table)) {
    made.setAttribute('aria-current', 'page');
  }
  return element('li', made);
}

/** Shows the table or the index that the address names. */
async function choose() {
  const request = ++newest;
  try {
    const { tables } = await (await ask('tables')).json();
    if (request !== newest) {
      return;
    }
    const chosen = new URLSearchParams(location.hash.slice(1));
    table = tables.find((it) => it.name === chosen.get('table')) ?? tables[0];
    if (!table) {
      say('The state has no tables.');
      return;
    }
    index = table.indexes?.find((it) => it.name === chosen.get('index'));
    byId('sources').replaceChildren(...tables.flatMap((it) => [link(it), ...(it.indexes ?? []).map((its) => link(it, its))]));
  } catch (e) {
    say(e.message, true);
    return;
  }
  const source = index ?? table;
  const title = index ? `${table.name} by ${index.name}` : table.name;
  byId('title').textContent = title;
  document.title = `${title} – Tables`;
  byId('types').textContent = [source.key, table.kind === 'timers' ? 'deadline' : table.value].filter(Boolean).join(' → ');
  byId('form').textContent = `${index ? 'A value of this index' : 'A key'} is ${source.keyForm}.`
    + (source.keyForm?.startsWith('JSON') ? ' A prefix is a JSON array of its first components.' : '')
    + (source.key === 'String' ? ' The prefix ["ann"] finds only ann, and ann finds anna too.' : '');
  byId('search').hidden = !source.key;
  byId('search').reset();
  showRows([]);
  search();
}

byId('search').addEventListener('submit', (event) => {
  event.preventDefault();
  search();
});
byId('reverse').addEventListener('change', () => {
  byId('key').value = '';
  search();
});
byId('next').addEventListener('click', () => show([...pages, following]));
byId('previous').addEventListener('click', () => show(pages.slice(0, -1)));
byId('download').addEventListener('click', download);
byId('close').addEventListener('click', () => byId('row').close());
addEventListener('hashchange', choose);
choose();
