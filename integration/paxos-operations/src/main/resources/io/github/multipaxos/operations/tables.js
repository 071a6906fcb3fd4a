'use strict';

// Shows the rows below /tables. Rows are users' data, so they become only text nodes. The address
// of the page never has a key: the search and the page are in the state of its entry in the history.

const PAGE_ROWS = 25;
const MAX_CELL = 200;
const TIMEOUT = 15000;
const START = { search: { key: '', prefix: '', onwards: false, reverse: false } };
const number = new Intl.NumberFormat('en');
const byId = (id) => document.getElementById(id);

/** The characters that are invisible, or that would reorder the text. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/v;

/** Those of them that belong to a writing system or to an emoji, where they have their usual place. */
const SPELLING = new RegExp([
  /(?<=[[\p{L}\p{M}\p{Emoji}]--[\p{ASCII}\p{sc=Latin}]])[\u200c\u200d]/v,
  /(?<=[\p{sc=Arabic}\p{sc=Hebrew}].{0,40})[\u200e\u200f\u061c]|[\u200e\u200f\u061c](?=.{0,40}[\p{sc=Arabic}\p{sc=Hebrew}])/v,
  /[\u0600-\u0605\u06dd]/v,
  /\u{1f3f4}[\u{e0061}-\u{e007a}]{4,6}\u{e007f}/v,
].map((it) => it.source).join('|'), 'v');

const ESCAPED = new RegExp(`(\\r?\\n|\\t|${SPELLING.source})|${INVISIBLE.source}`, 'gv');

let table = null;
let index = null;
let view = START; // The search, and for a later page the position at which it begins or ends.
let neighbours = {}; // The views of the previous and of the next page.
let newest = 0; // Only the answer to the newest request is shown.

function element(name, content, className) {
  const made = document.createElement(name);
  made.append(...[content].flat());
  if (className) {
    made.className = className;
  }
  return made;
}

/** A button with the attribute "disabled" would lose the focus. */
function enable(id, isEnabled) {
  byId(id).ariaDisabled = String(!isEnabled);
}

function say(message) {
  byId('message').textContent = visible(message);
  byId('message').className = '';
  byId('sign-in').hidden = true;
}

function complain(message, status) {
  say(message);
  byId('message').className = 'problem';
  byId('sign-in').hidden = status !== 401;
  byId('bar').scrollIntoView({ block: 'nearest' });
}

/** Returns an answer that has read something, even no row, and otherwise throws the reason. */
async function ask(path, parameters = {}) {
  const address = new URL(path, location.origin + location.pathname); // fetch refuses one with credentials.
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value));
  let answer = await fetch(`${address}?${query}`, { signal: AbortSignal.timeout(TIMEOUT) }).catch(() => null);
  if (!answer) { // A browser also holds a request while it asks for a password.
    answer = await fetch(address, { method: 'HEAD', credentials: 'omit', signal: AbortSignal.timeout(1000) }).catch(() => null);
    if (answer?.status !== 401) {
      throw new Error('This member does not respond. Check that its process is running, or open the page of another.');
    }
  }
  if (!answer.ok && !answer.headers.has('Paxos-Slot')) {
    const reason = answer.status === 401 ? 'please sign in. The password may have changed, and any user name will do'
      : (await answer.text()).trim().replace(/^the lower bound/, 'the text in “Go to”') || `the answer has the status ${answer.status}; try again`;
    throw new Error(`${reason.charAt(0).toUpperCase()}${reason.slice(1)}.`, { cause: answer.status });
  }
  return answer;
}

function escapes(text) {
  return text.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Escapes as JSON does what a reader would not see, so that JSON keeps its meaning. */
function visible(text) {
  return text.replace(ESCAPED, (it, kept) => kept?.replace('\r', '') ?? escapes(it));
}

/** Parses a row. Each number keeps its text, which may have more digits than a double. */
function parse(line) {
  return JSON.parse(line, (name, value, { source }) => (typeof value === 'number' ? JSON.rawJSON(source) : value));
}

function textOf(value, indent) {
  return visible(typeof value === 'string' ? value : JSON.stringify(value, null, indent));
}

/** Returns a key as it must be typed, which is JSON for a text that a field would not take as it looks. */
function keyText(key) {
  const isLiteral = typeof key === 'string' && visible(key) === key && !/^$|^"|^\[\s*["']|^ | $| {2}|[^\S ]/.test(key);
  return isLiteral ? key : visible(JSON.stringify(key)).replace(/[^\S ]|(?<= ) /g, escapes);
}

function nameOf(path) {
  const name = path.slice(path.length > 1 && path[1] !== 'key' ? 1 : 0).join('.');
  return table.kind === 'timers' ? 'deadline' : visible(name);
}

/** Returns null within an absent record, and undefined for a component of another variant. */
function partOf(row, path) {
  return path.reduce((part, name) => part && (Object.hasOwn(part, name) ? part[name] : undefined), row);
}

function content(value, indent) {
  if (value === undefined || value === null || value === '') {
    return element('span', value === '' ? 'empty' : value === null ? 'none' : '', 'absent');
  }
  const text = textOf(value, indent);
  return indent ? text : cut(text).replaceAll('\n', '↵');
}

function cut(text) {
  return text.length > MAX_CELL ? `${text.slice(0, MAX_CELL).replace(/\p{Cs}$/u, '')}…` : text;
}

function openRow(row, columns) {
  const key = 'key' in row ? keyText(row.key) : '';
  const parts = columns.filter((it) => partOf(row, it) !== undefined).map((it) => [nameOf(it), content(partOf(row, it), 2)]);
  byId('row-title').replaceChildren(`${table.name} `, element('bdi', cut(key)));
  byId('parts').replaceChildren(...[...(key.length > MAX_CELL ? [['key', key]] : []), ...parts]
    .flatMap(([name, value]) => [element('dt', name), element('dd', value)]));
  byId('json').textContent = textOf(row);
  byId('row').showModal();
}

function showRows(rows, columns) {
  const hadFocus = byId('rows').contains(document.activeElement);
  const isNumber = (path) => rows.some((it) => JSON.isRawJSON(partOf(it, path)));
  const classes = columns.map((it) => (isNumber(it) ? 'number' : ''));
  byId('columns').replaceChildren(element('th', table?.key ? 'key' : ''), ...columns.map((it, i) => element('th', nameOf(it), classes[i])));
  byId('rows').replaceChildren(...rows.map((row) => {
    const key = element('td', element('button', 'key' in row ? cut(keyText(row.key)) : 'Open'));
    const made = element('tr', [key, ...columns.map((it, i) => element('td', content(partOf(row, it)), classes[i]))]);
    // A click that ends a selection opens nothing. One from the keyboard has no detail.
    made.addEventListener('click', (event) => (event.detail && String(getSelection())) || openRow(row, columns));
    return made;
  }));
  byId('grid').hidden = !rows.length;
  if (hadFocus) {
    byId(rows.length ? 'grid' : 'next').focus({ preventScroll: true });
  }
}

function clearRows() {
  showRows([], []);
  showPager({}, '');
}

function showPager(around, position) {
  neighbours = around;
  enable('previous', around.previous);
  enable('next', around.next);
  byId('position').textContent = position;
}

/** Scrolls only if the first row is behind the bar, or off the screen. */
function revealFirstRow() {
  const row = byId('rows').firstChild?.getBoundingClientRect();
  const bar = byId('bar').getBoundingClientRect();
  if (row && (row.top < bar.bottom || row.bottom > innerHeight)) {
    scrollBy(0, byId('grid').getBoundingClientRect().top - bar.height);
  }
}

function isOneValue({ key, prefix, onwards }) {
  return Boolean(index && key && !prefix && !onwards);
}

/** Returns the parameters that select the rows of a search. */
function rangeOf(search) {
  const { key, prefix } = search;
  if (!isOneValue(search)) {
    return { index: index?.name, from: key, prefix };
  }
  const isText = index.key === 'String' && !/^\[\s*["']/.test(key); // In brackets, a text is no longer a mere beginning.
  return { index: index.name, prefix: isText ? `[${/^".*"$/s.test(key) ? key : JSON.stringify(key)}]` : key };
}

/** Reads rows in their plain form, or as they are stored if the application cannot decode one. */
async function read(path, parameters) {
  let columns = table.columns;
  const answer = await ask(path, { ...parameters, format: 'plain' }).catch((e) => {
    columns = [['value']];
    return e.cause === 409 ? ask(path, parameters) : Promise.reject(e);
  });
  const rows = answer.ok ? (await answer.text()).split('\n').filter(Boolean).map(parse) : [];
  return { rows, columns, ahead: answer.headers.get('Paxos-Next'), behind: answer.headers.get('Paxos-Previous') };
}

/**
 * Reads the page of a view. The page before another is read backwards from the first row of that
 * one, so that no row lies between them, whatever has been written meanwhile.
 */
async function pageOf(path, { search, after, isBack = false }) {
  const page = await read(`${path}/rows`, { ...rangeOf(search), after, reverse: search.reverse !== isBack, limit: PAGE_ROWS });
  if (!isBack) {
    return { ...page, previous: after && { search, after: page.behind, isBack: true }, next: page.ahead && { search, after: page.ahead } };
  }
  if (!page.ahead && page.rows.length < PAGE_ROWS) {
    return pageOf(path, { search });
  }
  const previous = page.ahead && { search, after: page.ahead, isBack: true };
  return { ...page, rows: page.rows.reverse(), previous, next: page.behind && { search, after: page.behind } };
}

/** Counts the rows before a page anew, and says where it is. A member counts a large range on disk only in part. */
async function positionOf(path, search, { rows, previous, next }) {
  const count = async (more) => (await ask(`${path}/count`, { ...rangeOf(search), ...more })).json();
  const [before, all] = await Promise.all([
    previous ? count({ after: previous.after, reverse: !search.reverse }).catch(() => ({})) : { count: 0 }, count()]);
  const last = (before.count ?? 0) + rows.length;
  // The counts are reads of their own, so the table may have changed between them.
  const isEnd = !next && 'count' in before;
  const total = isEnd ? last : Math.max(last, all.count ?? all.partialCount);
  const which = 'count' in before ? `Rows ${number.format(before.count + 1)} to ${number.format(last)}` : `${rows.length} rows`;
  return { isFirst: before.count === 0, position: `${which} of ${isEnd || 'count' in all ? '' : 'more than '}${number.format(total)}` };
}

/** Says what the rows are, if a reader could take them for others. */
function noteOn({ search, after }, page, hasKey) {
  const what = index ? 'value' : 'key';
  if (!page.rows.length) {
    const none = isOneValue(search) ? 'No row has this value.' : search.key || search.prefix ? 'No rows match.' : `${index ? 'This index' : table.name} has no rows.`;
    return after ? 'No more rows follow.' : none;
  }
  return [
    hasKey === false && 'No row has this key.',
    search.key && !isOneValue(search) && `The list and its download begin at this ${what}, and have the ${what}s after it too.`,
    page.columns !== table.columns && 'The application cannot decode one of these rows, so they are shown as they are stored.',
  ].filter(Boolean).join(' ');
}

/**
 * Shows a view, and returns whether it did. The cause is 'history', 'page', 'search' or 'download'.
 * A search for a key also opens its row.
 */
async function show(wanted, cause) {
  const request = ++newest;
  const path = `tables/${encodeURIComponent(table.name)}`;
  const { search } = wanted;
  try {
    const page = await pageOf(path, wanted);
    const isOfKey = search.key && !index && !wanted.after;
    const exact = isOfKey ? await read(`${path}/row`, { key: search.key }).catch(() => null) : null; // A part of a key has no row.
    const { isFirst, position } = page.rows.length ? await positionOf(path, search, page) : { position: '' };
    if (request !== newest) {
      return false;
    }
    remember(wanted);
    showRows(page.rows, page.columns);
    showPager({ previous: !isFirst && page.previous, next: page.next }, position);
    say(noteOn(wanted, page, exact ? exact.rows.length > 0 : undefined));
    if (cause !== 'history') {
      revealFirstRow();
    }
    if (cause === 'search' && exact?.rows.length) {
      openRow(exact.rows[0], exact.columns);
    }
    return true;
  } catch (e) {
    if (request === newest) {
      if (cause !== 'page') { // The same button can then try again.
        remember(wanted);
        clearRows();
      }
      complain(e.message, e.cause);
    }
    return false;
  }
}

function isSame(one, other) {
  return JSON.stringify(one) === JSON.stringify(other);
}

function remember(shown) {
  view = shown;
  if (!isSame(shown, history.state ?? START)) {
    history.pushState(shown, '');
  }
}

/** Returns the search that the form has now. */
function typed() {
  const search = { key: byId('key').value, prefix: byId('prefix').value, onwards: byId('onwards').checked };
  byId('reverse').checked &&= !search.key || isOneValue(search); // The rows that follow a key are above it.
  return { ...search, reverse: byId('reverse').checked };
}

/** Saves all pages of the search in the form as one file, or nothing if one of them fails. */
async function download() {
  const { name } = table;
  const search = typed();
  const selection = { ...rangeOf(search), reverse: search.reverse, format: 'csv', limit: 1000 };
  const note = search.key && !isOneValue(search) ? `, from this ${index ? 'value' : 'key'} to the end` : '';
  const parts = [];
  let rows = 0;
  let after = null;
  enable('download', false);
  try {
    if (!isSame(search, view.search) && !await show({ search }, 'download')) {
      return;
    }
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
    say(`${file.download} has ${number.format(rows)} ${rows === 1 ? 'row' : 'rows'}${note}.`);
  } catch (e) {
    complain(`Nothing was saved. ${e.message.replace(/; leave out the format.*/, '; search for a range without that row.')}`, e.cause);
  } finally {
    enable('download', true);
  }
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

function showSources(tables) {
  const focused = document.activeElement?.href;
  byId('sources').replaceChildren(...tables.flatMap((it) => [link(it), ...(it.indexes ?? []).map((its) => link(it, its))]));
  [...byId('sources').querySelectorAll('a')].find((it) => it.href === focused)?.focus({ preventScroll: true });
}

/** Shows the heading and the form of the chosen table or index, or of none. */
function showHead(search) {
  const source = index ?? table;
  const title = index ? `${table.name} by ${index.name}` : table?.name;
  byId('title').textContent = title ?? 'Tables';
  document.title = title ? `${title} – Tables` : 'Tables';
  byId('types').textContent = [source?.key, table?.kind === 'timers' ? 'deadline' : table?.value].filter(Boolean).join(' → ');
  byId('form').textContent = `${index ? 'A value of this index' : 'A key'} is ${source?.keyForm}.`
    + (source?.keyForm?.startsWith('JSON') ? ' A prefix is a JSON array of its first components.' : '')
    + (source?.key === 'String' ? ' The prefix ["ann"] finds only ann, and ann finds anna too.' : '');
  byId('search').hidden = !source?.key;
  byId('of-index').hidden = !index;
  byId('pager').hidden = !source;
  byId('key').value = search.key;
  byId('prefix').value = search.prefix;
  byId('onwards').checked = search.onwards;
  byId('reverse').checked = search.reverse;
}

/** Shows the table or the index that the address names, as this entry of the history has left it. */
async function choose() {
  const request = ++newest;
  const chosen = new URLSearchParams(location.hash.slice(1));
  const { tables = [], failure } = await ask('tables').then((it) => it.json()).catch((e) => ({ failure: e }));
  if (request !== newest) {
    return;
  }
  const named = chosen.has('table') ? tables.find((it) => it.name === chosen.get('table')) : tables[0];
  index = named?.indexes?.find((it) => it.name === chosen.get('index'));
  table = chosen.has('index') && !index ? null : named;
  view = history.state ?? START;
  byId('row').close();
  showHead(view.search);
  clearRows();
  if (failure) {
    complain(failure.message, failure.cause);
    return;
  }
  showSources(tables);
  if (table) {
    show(view, 'history');
  } else if (!tables.length) {
    say('The state has no tables.');
  } else {
    const [owner, kind] = named ? [named.name, 'index'] : ['The state', 'table'];
    complain(`${owner} has no ${kind} “${cut(chosen.get(kind))}”. Choose one from the list.`);
  }
}

function onPress(id, action) {
  byId(id).addEventListener('click', () => byId(id).ariaDisabled === 'true' || action());
}

byId('search').addEventListener('submit', (event) => {
  event.preventDefault();
  show({ search: typed() }, 'search');
});
byId('onwards').addEventListener('change', () => show({ search: typed() }, 'search'));
byId('reverse').addEventListener('change', () => {
  if (!isOneValue({ key: byId('key').value, prefix: byId('prefix').value, onwards: byId('onwards').checked })) {
    byId('key').value = '';
  }
  show({ search: typed() }, 'search');
});
onPress('next', () => show(neighbours.next, 'page'));
onPress('previous', () => show(neighbours.previous, 'page'));
onPress('download', download);
onPress('close', () => byId('row').close());
onPress('sign-in', () => location.reload());
addEventListener('popstate', choose); // A link to another table fires it too.
choose();
