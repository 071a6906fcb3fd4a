'use strict';

// Shows /status, once a second while the page is visible.

const PERIOD = 1000;
const PATIENCE = 3000; // After this time, a request counts as late.
const SAMPLES = 300;
const WIDTH = 600;
const HOSTS = 10000; // a replica's id is generation * HOSTS + host
const GROUP = /\/groups\/([^/]+)\/$/.exec(location.pathname)?.[1]; // on the page of a group
const SIGN_IN = 'Please sign in';
const number = new Intl.NumberFormat('en');
let answered = null; // when the node last answered
let shownTables = ''; // as JSON
let shownGroups = ''; // likewise

const byId = (id) => document.getElementById(id);

/** Changes a text only if it differs, so that screen readers are not disturbed. */
function text(id, value) {
  const at = byId(id);
  if (at.textContent !== value) {
    at.textContent = value;
  }
}

function millis(micros) {
  return micros === undefined ? '–' : `${(micros / 1000).toFixed(micros < 10000 ? 1 : 0)}\u00a0ms`;
}

function element(name, content, className) {
  const made = document.createElement(name);
  made.append(...[content].flat());
  if (className) {
    made.className = className;
  }
  return made;
}

/** Returns the parts of a text, so that no line ends within a name, an address or a setting. */
function prose(value) {
  return value.split(/(\S*[-=]\S*)/).flatMap((it, i) => {
    const setting = /^([\w.-]+=\S*?)([.,;)]*)$/.exec(it);
    return i % 2 === 0 ? it : setting ? [element('code', setting[1]), setting[2]] : element('span', it, 'whole');
  });
}

/** Sets the first sentence of a long reason apart: it says what has happened, the rest what to do. */
function explanation(reason) {
  const end = reason.length > 300 ? reason.indexOf('. ') + 2 : 0;
  return end < 2 ? prose(reason) : [...prose(reason.slice(0, end)), element('span', prose(reason.slice(end)), 'rest')];
}

function sentence(reason) {
  const first = /^\w+(?:[\s:,]|$)/.test(reason) ? reason.charAt(0).toUpperCase() : reason.charAt(0);
  return first + reason.slice(1).replace(/\.$/, '');
}

function bytes(count) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let unit = 0;
  while (count >= 1024 && unit < units.length - 1) {
    count /= 1024;
    unit++;
  }
  return `${count < 10 && unit > 0 ? count.toFixed(1) : Math.round(count)} ${units[unit]}`;
}

function plural(count, noun) {
  return `${number.format(count)} ${noun}${count === 1 ? '' : 's'}`;
}

function clock(iso) {
  return new Date(iso).toLocaleTimeString('en-GB');
}

function showHealth(state, verdict, reasons, advice) {
  byId('health').dataset.state = state;
  text('verdict', verdict);
  if (reasons.join('\n') !== [...byId('reasons').children].map((it) => it.textContent).join('\n')) {
    byId('reasons').replaceChildren(...reasons.map((it) => element('li', explanation(it))));
  }
  text('advice', advice);
  byId('sign-in').hidden = verdict !== SIGN_IN;
  document.title = `${verdict} – ${byId('node').textContent}`;
}

/** Returns the silent members that no reason names, because only a leader warns of them. */
function unheard(status) {
  return (status.members ?? []).filter((it) => it.silent && it.connected);
}

function silences(status) {
  return unheard(status).map((it) => `Node ${it.node} is silent: its connection is open, but it sends nothing.`);
}

/** Says what to do about the members that are missing, unless the reasons say it. */
function adviceOn(status) {
  if (!status.live || !status.members?.some((it) => it.self)) {
    return ''; // This node cannot know whether the cluster answers.
  }
  if (!status.ready && !status.leader) {
    return 'The cluster answers only while a majority of its voters can reach each other. It then'
      + ' elects a leader by itself, usually within seconds.';
  }
  const names = (some) => new Intl.ListFormat('en-GB').format(some.map((it) =>
    `${status.host || GROUP ? `host ${it.node % HOSTS}` : `node ${it.node}`}${it.address ? ` (${it.address})` : ''}`));
  const silent = status.members.filter((it) => it.silent);
  const down = status.members.filter((it) => !it.connected && !it.silent && (it.problem?.kind ?? 'unreachable') === 'unreachable');
  return [
    down.length && `Start ${names(down)}, or restore the connection. A member catches up by itself. Replace one whose data is lost.`,
    silent.length && `Look at ${names(silent)}: a silent member is frozen, cut off, or blocked by its disk. Restart it if that lasts.`,
    !status.ready && 'The node becomes ready by itself when the cause is gone.',
  ].filter(Boolean).join(' ');
}

function health(status) {
  const codes = new Map(status.warnings.map((it) => [it.message, ` (${it.code})`]));
  const reasons = [...status.reasons.map((it) => `${sentence(it)}${codes.get(it) ?? ''}.`), ...silences(status)];
  const advice = adviceOn(status);
  if (!status.live) {
    showHealth('bad', GROUP ? 'This group does not work here' : 'This node does not work', reasons, advice);
  } else if (!status.ready) {
    const isMember = status.members.some((it) => it.self);
    showHealth('bad', status.leader || !isMember ? 'Not ready' : 'The cluster does not answer', reasons, advice);
  } else if (reasons.length) {
    showHealth('warn', 'Ready, but needs attention', reasons, advice);
  } else {
    showHealth('good', 'Ready', [], advice);
  }
}

/** Returns whether a member is connected, and why not. The reasons above explain refusals. */
function connectionOf(member) {
  if (member.silent) {
    return 'silent';
  }
  if (member.connected) {
    return member.self ? '–' : 'connected';
  }
  if (!member.problem) {
    return 'unreachable';
  }
  return member.problem.kind === 'unreachable'
    ? ['unreachable', element('span', member.problem.reason, 'address')] : 'refused';
}

/** Names a member. On a host, people know the machine, and messages name the id of its replica. */
function nameOf(member, isHosted) {
  const host = isHosted ? member.node % HOSTS : member.node;
  const replica = host === member.node ? '' : element('span', `as node ${member.node}`, 'address');
  const place = member.self ? `this ${isHosted ? 'host' : 'node'}` : member.address;
  return [`${host}`, replica, element('span', place, 'address')];
}

function members(status, isHosted) {
  const spare = status.voters.spare;
  const silent = unheard(status).filter((it) => it.kind === 'voter').length; // They still count as spare.
  const may = spare < 0 ? 'too few are reachable' : silent ? `${silent} silent`
    : spare === 0 ? 'none may fail now' : `${number.format(spare)} more may fail`;
  const older = status.upgradeWaitsFor;
  const upgrade = older.length ? `. The upgrade of the cluster waits for ${older.join(', ')}` : '';
  const isStopped = status.role === 'stopped'; // it then knows nothing of the others
  text('quorum', plural(status.voters.count, 'voter') + (isStopped ? '' : `, ${may}${upgrade}`));
  text('member-column', isHosted ? 'Host' : 'Node');
  const sorted = [...status.members].sort((a, b) => (isHosted ? a.node % HOSTS - b.node % HOSTS : 0));
  byId('members').replaceChildren(...sorted.map((member) => {
    const isLeader = member.node === status.leader;
    const node = element('td', nameOf(member, isHosted));
    const kind = member.witness && member.kind === 'voter' ? 'witness' : member.kind;
    const role = element('td', isLeader ? 'leader' : kind, isLeader ? 'leader' : '');
    const connection = !isStopped ? element('td', connectionOf(member), member.connected && !member.silent ? '' : 'down')
      : member.self ? element('td', 'stopped', 'down') : element('td', '–');
    const behind = element('td', member.behind === undefined ? '–' : number.format(member.behind),
      'number');
    if (member.pacing || member.lagging) {
      behind.append(element('span', member.pacing ? 'paces the writers' : 'lags', 'address'));
    }
    const roundTrip = element('td', millis(member.roundTripMicros), 'number');
    const toQuorum = element('td', millis(member.quorumDelayMicros), 'number');
    if (member.slow) {
      toQuorum.append(element('span', 'slow', 'address'));
    }
    return element('tr', [node, role, connection, behind, roundTrip, toQuorum]);
  }));
}

function hostHealth(status, hasGroups) {
  const { host } = status;
  const reasons = [...host.reasons.map((it) => `${sentence(hasGroups ? it : it.replace(/^group main: /, ''))}.`), ...silences(status)];
  const verdict = !host.live ? 'This host does not work' : !host.ready ? 'Not ready'
    : reasons.length ? 'Ready, but needs attention' : 'Ready';
  const ofGroups = hasGroups && host.reasons.some((it) => it.startsWith('group')) ? 'Open a group below to see its members, and what to do.' : '';
  showHealth(!host.ready ? 'bad' : reasons.length ? 'warn' : 'good', verdict, reasons, adviceOn(status) || ofGroups);
}

/** Shows the groups of a host. The focus stays on the link to the same group. */
function groups(status) {
  const all = status.groups;
  const ready = all.filter((it) => it.ready).length;
  const led = all.filter((it) => it.role === 'leader').length;
  text('groups-summary', `${plural(all.length, 'group')}, ${ready} ready, ${led} led by this host`);
  const reasonOf = (group) => (status.host.reasons.some((it) => it.endsWith(group.reason)) ? '' : group.reason ?? '');
  const now = JSON.stringify(all.map((it) => [it.name, it.state, it.leader, it.migrations, reasonOf(it)]));
  if (now === shownGroups) {
    return;
  }
  shownGroups = now;
  const focused = document.activeElement?.href;
  byId('groups').replaceChildren(...all.map((group) => {
    const hasPage = group.state !== 'not started';
    const link = element(hasPage ? 'a' : 'span', group.name, group.name.length > 20 ? 'long' : 'short');
    if (hasPage) {
      link.href = `groups/${encodeURIComponent(group.name)}/`;
    }
    const state = element('td', [
      element('span', group.state, group.ready ? 'short' : 'short down'),
      group.migrations ? element('span', `migrations: ${group.migrations}`, 'address') : '',
      element('span', prose(reasonOf(group)), 'address')]);
    const leader = element('td', group.leader ? `host ${group.leader % HOSTS}` : '–', group.role === 'leader' ? 'leader' : '');
    return element('tr', [element('td', link), state, leader]);
  }));
  [...byId('groups').querySelectorAll('a')].find((it) => it.href === focused)?.focus({ preventScroll: true });
}

/** Draws the slots per second of the last five minutes. */
function rate(status) {
  const rates = status.slotsPerSecond;
  if (!rates.length) {
    return;
  }
  const peak = Math.max(1, ...rates);
  const points = rates.map((it, i) => {
    const x = WIDTH - (rates.length - 1 - i) * WIDTH / (SAMPLES - 1);
    return `${x.toFixed(1)},${(78 - 74 * it / peak).toFixed(1)}`;
  });
  const first = points[0].split(',')[0];
  text('rate', number.format(rates[rates.length - 1]));
  text('peak', `${number.format(peak)}/s`);
  byId('line').setAttribute('d', `M${points.join('L')}`);
  byId('area').setAttribute('d', `M${first},80L${points.join('L')}L${WIDTH},80Z`);
}

function facts(status) {
  const shown = [
    ['Chosen slot', number.format(status.slots.chosen)],
    ['Applied slot', number.format(status.slots.applied)],
    ['Newest snapshot', status.slots.snapshot ? `slot ${number.format(status.slots.snapshot)}` : 'none'],
    ...(status.state?.snapshotBytes ? [['Size of that snapshot', bytes(status.state.snapshotBytes)]] : []),
    ['Operations in flight', number.format(status.pending.operations)]];
  if (status.disk) {
    shown.push(['Data directory', `${bytes(status.disk.usedBytes)}`]);
    shown.push(['Free disk space', bytes(status.disk.freeBytes)]);
  }
  for (const [name, valid] of [
    ['Certificate', status.certificateValidSeconds],
    ['Certificate of the client port', status.serveCertificateValidSeconds],
  ]) {
    if (valid !== undefined) {
      shown.push([name, valid < 0 ? 'expired' : `${plural(Math.floor(valid / 86400), 'day')} left`]);
    }
  }
  byId('facts').replaceChildren(...shown.map(([name, value]) =>
    element('div', [element('dt', name), element('dd', value)])));
}

function events(status) {
  const shown = status.events.map((event) => {
    const time = element('time', clock(event.time));
    time.dateTime = event.time;
    const what = event.text.startsWith('stopped: ') ? 'stopped' : event.text; // the top says why
    return element('li', [time, element('span', prose(event.count > 1 ? `${what} (${event.count} times)` : what))]);
  });
  byId('events').replaceChildren(...(shown.length ? shown : [element('li', 'None since the start')]));
}

/** Only a word that is too long for a column may be broken, so that tokens and times stay whole. */
function cell(value, column) {
  const words = value.split(/(\s+)/).map((it, i) => (i % 2 ? it : element('span', it, it.length > 30 ? 'long' : 'word')));
  const made = element('td', element('div', words));
  made.dataset.column = column;
  return made;
}

/** Returns the counts of the state in the form of the application's tables, without empty ones. */
function counts({ state, migrations }) {
  const size = (it) => [it.name, number.format(it.rows), bytes(it.bytes)];
  const time = (micros) => (micros < 1000 ? `${(micros / 1000).toFixed(3)}\u00a0ms` : millis(micros));
  return [{
    title: 'State',
    columns: ['Table', 'Rows', 'Size in memory'],
    rows: state.tables.map(size),
  }, {
    title: 'Indexes',
    columns: ['Index', 'Rows', 'Size in memory'],
    rows: (state.indexes ?? []).map(size),
  }, {
    title: 'Migrations',
    columns: ['Table', 'Version', 'State', 'Rows done', 'Rows left', 'Note'],
    rows: (migrations ?? []).filter((it) => !it.past).map((it) =>
      [it.table, `${it.version}`, it.state, number.format(it.rowsDone), number.format(it.rowsLeft), it.note]),
  }, {
    title: 'Requests of the last five minutes',
    columns: ['Request', 'Thread', 'Count', 'Share', 'Mean', 'Maximum', 'Mean wait'],
    rows: (state.requests ?? []).map((it) => [it.type, it.thread, number.format(it.count),
      `${Math.round(it.share * 100)}%`, time(it.meanMicros), time(it.maxMicros), time(it.meanWaitMicros)]),
  }, {
    title: 'Failed commands',
    columns: ['Command', 'Exception', 'Count'],
    rows: state.failures.map((it) => [it.command, it.exception, number.format(it.count)]),
  }].filter((it) => it.rows.length);
}

/** Shows the counts and the tables of the application. Unchanged ones stay, and with them what is selected. */
function tables(status) {
  const all = [...(status.state ? counts(status) : []), ...(status.tables ?? [])];
  const now = JSON.stringify(all);
  if (now === shownTables) {
    return;
  }
  shownTables = now;
  const sections = byId('tables').children; // They stay, because one that scrolls can have the focus.
  [...sections].slice(all.length).forEach((it) => it.remove());
  all.forEach((table, at) => {
    const parts = [element('h2', table.title)];
    if (table.rows.length) {
      const head = element('tr', table.columns.map((it) => element('th', it)));
      const rows = table.rows.map((it) => element('tr', it.map((value, i) => cell(value, table.columns[i]))));
      parts.push(element('table', [element('thead', head), element('tbody', rows)]));
    }
    if (table.problem) {
      parts.push(element('p', `Not available: ${table.problem}`));
    } else if (table.more || !table.rows.length) {
      parts.push(element('p', table.more ? `And ${number.format(table.more)} more` : 'None'));
    }
    (sections[at] ?? byId('tables').appendChild(element('section', []))).replaceChildren(...parts);
  });
}

function askToSignIn() {
  const since = answered ? ` What is shown below is from ${clock(answered)}.` : '';
  showHealth('warn', SIGN_IN, [`This node runs, but needs a password or a certificate that the browser has not sent.${since}`],
    'The password may have changed. Any user name will do.');
}

/**
 * Returns the answer to /status, and its text. A browser holds a request while it asks for a
 * password, so a late one is given up only if the node does not refuse another without credentials.
 */
async function ask() {
  const address = (path) => new URL(path, location.origin + location.pathname); // fetch refuses one with credentials.
  const request = new AbortController();
  let hasEnded = false;
  const watch = setInterval(async () => {
    const probe = await fetch(address('icon.svg'), { credentials: 'omit', signal: AbortSignal.timeout(PERIOD) }).catch(() => null);
    if (!hasEnded) {
      probe?.status === 401 ? askToSignIn() : request.abort();
    }
  }, PATIENCE);
  try {
    const answer = await fetch(address('status'), { signal: request.signal });
    return [answer, await answer.text()];
  } finally {
    hasEnded = true;
    clearInterval(watch);
  }
}

/** Returns false if the user must sign in, because each further request would ask for the password again. */
async function update() {
  try {
    const [answer, body] = await ask();
    if (answer.status === 401) {
      askToSignIn();
      return false;
    }
    if (!answer.ok) {
      throw new Error(`HTTP ${answer.status}`);
    }
    const status = JSON.parse(body);
    answered = new Date();
    byId('browse').hidden = !answer.headers.has('Paxos-Rows');
    text('node', status.host ? `Host ${status.host.node}`
      : GROUP ? `Group ${decodeURIComponent(GROUP)} on host ${status.node % HOSTS}` : `Node ${status.node}`);
    text('cluster', `cluster ${(status.host ?? status).cluster}`);
    const hasGroups = Boolean(status.groups?.some((it) => it.name !== 'main'));
    const ofMain = hasGroups ? ' of the main group' : '';
    text('members-title', `Members${ofMain}`);
    text('rate-title', `Load${ofMain}`);
    text('log-title', `Log and disk${ofMain}`);
    text('events-title', `Recent events${ofMain}`);
    byId('host').hidden = !hasGroups;
    if (status.host) {
      hostHealth(status, hasGroups);
      groups(status);
    } else if (!status.role) { // The node is still starting.
      showHealth('bad', status.live ? 'Not ready' : 'This node does not work', status.reasons.map((it) => `${sentence(it)}.`), '');
    } else {
      health(status);
    }
    tables(status);
    // A host may have no main group, and a node that has yet to join knows no members.
    const hasMembers = Boolean(status.members?.length);
    document.querySelectorAll('.of-node').forEach((it) => { it.hidden = !hasMembers; });
    if (hasMembers) {
      members(status, Boolean(status.host ?? GROUP));
      rate(status);
      facts(status);
      events(status);
    }
    text('updated', `Updated ${answered.toLocaleTimeString('en-GB')}`);
  } catch (e) {
    const since = answered ? ` since ${answered.toLocaleTimeString('en-GB')}. What is shown below is from that time` : '';
    showHealth('bad', 'This node does not respond', [`No answer${since}.`],
      'Check that the process is running, and read the last lines of its log.');
  }
  return true;
}

async function run() {
  if (document.hidden || await update()) {
    setTimeout(run, PERIOD);
  }
}

byId('back').hidden = !GROUP;
byId('sign-in').addEventListener('click', () => location.reload());
run();
