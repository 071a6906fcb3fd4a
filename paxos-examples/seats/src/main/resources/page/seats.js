// Names come from visitors, so all text goes through textContent.
const byId = id => document.getElementById(id);
const pause = millis => new Promise(resolve => setTimeout(resolve, millis));
const seats = new Map();
let instances = [];
let source = null;

async function get(address, millis) {
  const response = await fetch(address, {signal: AbortSignal.timeout(millis)});
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

function apply(change) {
  if ('seat' in change) {
    if (!seats.has(change.seat)) {
      const button = byId('seats').appendChild(document.createElement('button'));
      button.onclick = () => choose(change.seat);
    }
    seats.set(change.seat, change);
    drawSeat(change);
  } else if (change.runs > 0) {
    byId('job').textContent =
        `The job last ran on instance ${change.instance} with token ${change.token}: run ${change.runs}.`;
  }
}

function drawSeat({seat, status, person, untilMillis}) {
  const seconds = Math.max(0, Math.ceil((untilMillis - Date.now()) / 1000));
  const state = {FREE: '', HELD: ` · ${seconds} s`, BOOKED: ' · booked'}[status];
  const button = byId('seats').children[seat - 1];
  button.className = status;
  button.title = person;
  button.textContent = `${seat}${state}\n${person || 'free'}`;
}

async function choose(number) {
  const person = byId('person').value;
  const seat = seats.get(number);
  const action = seat.status === 'HELD' && seat.person === person ? 'book' : 'hold';
  await post(`seats/${number}/${action}`, {person}, crypto.randomUUID());
}

/** A request with an idempotency key runs once, so it can go to the next instance if one fails. */
async function send(path, fields, key) {
  const headers = key ? {'Idempotency-Key': key} : {};
  const request = {method: 'POST', headers, body: new URLSearchParams(fields)};
  const others = key ? instances.filter(it => it.isRunning && it.id !== source.id) : [];
  let response;
  for (const {origin} of [source, ...others]) {
    response = await fetch(`${origin}/${path}`, request).catch(() => null);
    if (response && response.status < 500) return response;
  }
  // The last failure says nothing about the attempts before it.
  if (!response || others.length > 0) throw new Error('the outcome is unknown');
  return response;
}

async function post(path, fields, key) {
  if (!source) {
    byId('message').textContent = 'No instance serves the seats now.';
    return;
  }
  byId('message').textContent = '';
  try {
    const response = await send(path, fields, key);
    if (!response.ok) {
      byId('message').textContent = (await response.json()).detail ?? `Status ${response.status}`;
    } else if (path === 'print') {
      byId('message').textContent = 'The tickets are printed.';
    }
  } catch {
    byId('message').textContent = 'The instance did not answer. The seats will show what happened.';
  }
}

/** Loads the hall from an instance, and follows its events until the stream ends. */
async function follow(instance) {
  const hall = await get(`${instance.origin}/seats`, 7000);
  hall.value.changes.forEach(apply);
  setSource(instance);
  const events = new EventSource(`${instance.origin}/events?after=${hall.slot}`);
  events.onmessage = message => JSON.parse(message.data).events?.forEach(apply);
  await new Promise(resolve => events.onerror = resolve);
  events.close();
}

function setSource(instance) {
  source = instance;
  byId('seats').classList.toggle('stale', !instance);
  byId('source').textContent = instance
      ? `This page gets its events from instance ${instance.id}.`
      : 'Looking for an instance that has a quorum…';
}

async function followAny() {
  for (let turn = 0; ; turn++) {
    const instance = instances[turn % instances.length];
    if (instance?.isRunning) {
      await follow(instance).catch(() => {});
      setSource(null);
    }
    await pause(100);
  }
}

async function drawInstance({id, origin, isRunning}) {
  if (byId('instances').children.length < id) {
    byId('instances').appendChild(document.createElement('li'))
        .append(document.createElement('span'), document.createElement('button'));
  }
  const item = byId('instances').children[id - 1];
  const [label, button] = item.children;
  button.textContent = isRunning ? 'Kill' : 'Restart';
  button.ariaLabel = `${button.textContent} instance ${id}`;
  button.onclick = () =>
      fetch(`instances/${id}/${isRunning ? 'kill' : 'start'}`, {method: 'POST'}).catch(() => {});
  const status = isRunning && await get(`${origin}/instance`, 1000).catch(() => null);
  const state = !isRunning ? 'down' : !status ? 'starting'
      : !status.isReady ? 'not ready' : status.isLeader ? 'leader' : 'follower';
  label.textContent = `Instance ${id}: ${state}`;
  item.className = state;
}

async function pollInstances() {
  for (;; await pause(300)) {
    try {
      instances = await get('instances', 5000);
      await Promise.all(instances.map(drawInstance));
      seats.forEach(drawSeat);
    } catch {
      byId('source').textContent = 'The launcher has stopped. Run mvn -Pseats again.';
    }
  }
}

byId('print').onclick = () => post('print', {});
pollInstances();
followAny();
