'use strict';

// Texts of users are set as text alone, never as HTML.

const COLOURS = ['#3b7ddd', '#e08e2c', '#2f9e6e', '#c2478f', '#7a63d4', '#23a3b8', '#a8892a', '#d1543f'];
const LOOK_MILLIS = 2000;
const LAST_EVENTS = 40;
const BUSIEST = 10;
const byId = id => document.getElementById(id);

let shown = null;   // the child in the dialog
let seen = 0;       // the number of the last event
let colours = new Map();
let prompted = false;   // whether a refused read has opened the token dialog

function make(tag, members = {}, ...content) {
  const element = Object.assign(document.createElement(tag), members);
  element.append(...content);
  return element;
}

function draw(tag, attributes, text = '') {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.textContent = text;
  return element;
}

function headers() {
  const token = sessionStorage.getItem('token');
  return token ? {Authorization: 'Bearer ' + token} : {};
}

async function ask(path, method = 'GET') {
  const response = await fetch(path, {method, headers: headers()});
  const answer = await response.json();
  if (!response.ok) {
    throw Object.assign(new Error(answer.error), {status: response.status});
  }
  return answer;
}

function dot(node) {
  const mark = make('span', {className: 'dot'});
  mark.style.background = colours.get(node) || 'transparent';
  return mark;
}

function child(name) {
  return name ? make('button', {className: 'name', type: 'button', onclick: () => show(name)}, name) : '';
}

const time = at => new Date(at).toLocaleTimeString();
const dated = at => new Date(at).toLocaleString();

/** Columns: a title, what a row has there, and the class of the cell. Whoever is at a button by the keyboard stays there. */
function fill(table, columns, rows, none) {
  const drawn = JSON.stringify(rows);
  if (table.drawn === drawn) {
    return;
  }
  table.drawn = drawn;
  const held = table.contains(document.activeElement) ? document.activeElement.textContent : null;
  const head = make('tr', {}, ...columns.map(([title, , kind]) => make('th', {className: kind || '', scope: 'col'}, title)));
  const body = rows.map(row =>
    make('tr', {}, ...columns.map(([, cell, kind]) => make('td', {className: kind || ''}, ...[cell(row)].flat()))));
  table.replaceChildren(...(rows.length ? [head, ...body] : [make('tr', {}, make('td', {}, none))]));
  if (held !== null) {
    [...table.querySelectorAll('button')].find(button => button.textContent === held)?.focus({preventScroll: true});
  }
}

const COUNTS = [
  ['children', row => row.children, 'number'],
  ['active', row => row.active, 'number'],
  ['given up', row => row.givenUp, 'number'],
  ['restarts', row => row.restarts, 'number'],
];

const short = (figure, unit) => figure.toLocaleString(undefined, {maximumSignificantDigits: 3}) + ' ' + unit;
const lasting = millis => millis < 1000 ? short(millis, 'ms') : short(millis / 1000, 's');

const CALLS = [
  ['calls', row => row.calls.toLocaleString(), 'number'],
  ['failed', row => make('span', {className: row.failed ? 'bad' : ''}, row.failed.toLocaleString()), 'number'],
  ['on average', row => row.calls ? lasting(row.meanMillis) : '', 'number'],
  ['99 % within', row => row.calls ? lasting(row.p99Millis) : '', 'number'],
];

/** Leads to the children of a bean. */
function bean(name) {
  const choose = () => {
    const {bean: choice} = byId('filter').elements;
    choice.value = name;
    choice.focus();
    attempt(list);
  };
  return make('button', {className: 'name', type: 'button', onclick: choose}, name);
}

/** Each bean with those of its children that are among the busiest. */
function busiest(top) {
  const rows = top.beans.flatMap(each => {
    const children = top.children.filter(child => child.bean === each.bean);
    return each.children === 1 && children.length ? children : [each, ...children.map(child => ({...child, isPart: true}))];
  });
  fill(byId('calls'), [
    ['bean or child', row => make('span', {className: row.isPart ? 'part' : ''}, row.child ? child(row.child) : bean(row.bean)), 'long'],
    ['busy', row => short(row.busyPercent, '%'), 'number'],
    ...CALLS,
    ['restarts', row => row.restarts, 'number'],
    ['node', row => row.node ? [dot(row.node), row.node] : '', 'node'],
  ], rows, 'No calls');
  byId('silent').hidden = !top.silentNodes.length;
  byId('silent').textContent = 'Without ' + top.silentNodes.join(', ') + ': an earlier build, or no answer.';
}

function options(select, names) {
  const present = [...select.options].map(option => option.value).filter(value => value);
  if (present.join() !== names.join()) {
    const chosen = select.value;
    const first = [...select.options].filter(option => !option.value);
    select.replaceChildren(...first, ...names.map(name => make('option', {value: name}, name)));
    select.value = names.includes(chosen) ? chosen : select.options[0]?.value;
  }
}

function ring(nodes, all) {
  let begun = 0;
  const parts = nodes.map(node => {
    const share = all ? 100 * node.children / all : 0;
    const part = draw('circle', {
      cx: 50, cy: 50, r: 40, pathLength: 100, stroke: colours.get(node.node),
      'stroke-dasharray': share + ' ' + (100 - share), 'stroke-dashoffset': 25 - begun,
    });
    part.append(draw('title', {}, node.node + ': ' + node.children));
    begun += share;
    return part;
  });
  byId('ring').replaceChildren(...parts, draw('text', {x: 50, y: 50}, String(all)));
}

function showProblems({problems, silentNodes, quorum, ready, answeredBy}) {
  const summary = (problems.length || 'No') + (problems.length === 1 ? ' problem' : ' problems');
  byId('state').replaceChildren(
    make('strong', {className: problems.length ? 'bad' : silentNodes.length ? '' : 'good'}, summary),
    silentNodes.length ? ' (no report from ' + silentNodes.join(', ') + ')' : '',
    '. Node ' + answeredBy + (quorum ? ' has quorum' : ' has no quorum') + (ready ? '.' : ' and is not ready.'));
  byId('trouble').hidden = !problems.length;
  fill(byId('problems'), [
    ['kind', row => row.kind, 'node'], ['affected', row => row.count, 'number'], ['reported by', row => row.reportedBy, 'node'],
    ['since', row => dated(row.since), 'time'], ['message', row => row.message, 'long'],
  ], problems, '');
}

function tell(status) {
  status.nodes.forEach(({node}) => colours.has(node) || colours.set(node, COLOURS[colours.size % COLOURS.length]));
  byId('cluster').textContent = status.cluster;
  document.title = (status.healthy ? '' : '(' + status.problems.length + ') ') + status.cluster + ' · Supervised';
  showProblems(status);
  byId('passivated').hidden = !status.passivated;
  byId('passivated').textContent = status.passivated.toLocaleString() + ' passivated';
  byId('certificates').hidden = !status.certificates.length;
  byId('certificates').textContent =
    status.certificates.map(each => 'The ' + each.certificate + ' certificate is valid until ' + dated(each.expires) + '.').join(' ');
  ring(status.nodes, status.nodes.reduce((sum, node) => sum + node.children, 0));
  fill(byId('nodes'), [['node', row => [dot(row.node), row.node, row.drained ? ' (drained)' : ''], 'node'], ...COUNTS], status.nodes, 'No nodes');
  const names = status.nodes.map(node => node.node);
  options(byId('filter').elements.node, names);
  options(byId('target'), names);
}

const EVENT_COLUMNS = [
  ['time', row => time(row.at), 'time'],
  ['event', row => row.event],
  ['child', row => child(row.child), 'long'],
  ['node', row => [dot(row.node), row.node]],
  ['', row => row.detail, 'long'],
];
let events = [];

async function look() {
  const [status, beans, plan, top, news] = await Promise.all(
    [ask('api/status'), ask('api/beans'), ask('api/plan'), ask('api/top?limit=' + BUSIEST), ask('api/events?after=' + seen)]);
  tell(status);
  busiest(top);
  fill(byId('beans'), [['bean', row => row.bean, 'long'], ...COUNTS], beans, 'No children yet');
  options(byId('filter').elements.bean, beans.map(bean => bean.bean));
  byId('plan-title').hidden = !plan.length;
  byId('plan').hidden = !plan.length;
  fill(byId('plan'), [
    ['child', row => child(row.child), 'long'], ['from', row => row.from], ['to', row => row.to], ['why', row => row.reason, 'long'],
  ], plan.slice(0, 20), '');
  if (news.length) {
    seen = news.at(-1).number;
    events = [...news.reverse(), ...events].slice(0, LAST_EVENTS);
  }
  fill(byId('events'), EVENT_COLUMNS, events, 'Nothing has happened since this node joined');
}

async function list() {
  const {state, node} = byId('filter').elements;
  const passivated = state.value === 'PASSIVATED';
  node.disabled = passivated;
  const wanted = new URLSearchParams([...new FormData(byId('filter'))].filter(([, value]) => value));
  const answer = await ask('api/children?' + wanted);
  fill(byId('children'), [
    ['child', row => child(row.child), 'long'], ['bean', row => row.bean], ['state', row => row.state],
    ['node', row => [dot(row.node), row.node], 'node'], ['since', row => time(row.since), 'time'],
    ['restarts', row => row.restarts, 'number'], ...CALLS, ['last failure', row => row.reason, 'long'],
  ].slice(0, passivated ? 3 : undefined), answer.children.sort((one, other) => one.child.localeCompare(other.child, undefined, {numeric: true})), 'None');
  byId('more').hidden = !answer.more;
}

/** The address leads back here, to be passed on. */
async function show(name) {
  shown = name;
  history.replaceState(null, '', '#' + encodeURIComponent(name));
  const found = await ask('api/child?name=' + encodeURIComponent(name));
  byId('child-name').textContent = name;
  byId('child-why').textContent = (found.exists ? '' : 'There is no such child. ') + found.why;
  const facts = ['bean', 'state', 'node', 'since', 'restarts', 'reason', 'holder']
    .filter(fact => found[fact] !== undefined && found[fact] !== '')
    .map(fact => [fact, String(found[fact])]);
  if (found.running || found.waiting) {
    facts.push(['now', (found.running ? 'runs ' + found.running + ' for ' + lasting(found.runningMillis) : 'runs nothing')
      + ', ' + found.waiting.toLocaleString() + ' calls wait']);
  }
  if (found.calls) {
    facts.push(['last minute', 'busy ' + short(found.busyPercent, '%') + ', ' + found.calls.toLocaleString() + ' calls, '
      + found.failed.toLocaleString() + ' failed; ' + lasting(found.meanMillis) + ' on average, 99 % within ' + lasting(found.p99Millis)]);
  }
  byId('child-facts').replaceChildren(...facts.flatMap(([fact, value]) => [make('dt', {}, fact), make('dd', {}, value)]));
  fill(byId('child-events'), EVENT_COLUMNS.filter(([title]) => title !== 'child'), found.events.reverse(), 'Nothing since this node joined');
  if (!byId('child').open) {
    byId('child').showModal();
  }
}

async function order(path) {
  try {
    await ask(path, 'POST');
    await look();
    await list();
  } catch (refused) {
    alert(refused.message);
  }
}

byId('orders').addEventListener('click', ({target}) => target.dataset.order && order('api/' + target.dataset.order));
byId('child-orders').addEventListener('click', async ({target}) => {
  const what = target.dataset.order;
  if (what && (what !== 'terminate' || confirm('Terminate ' + shown + ' for good?'))) {
    const where = what === 'move' ? '&node=' + encodeURIComponent(byId('target').value) : '';
    await order('api/child/' + what + '?name=' + encodeURIComponent(shown) + where);
    await show(shown);
  }
});
byId('child').addEventListener('close', () => {
  history.replaceState(null, '', '#');
  if (!document.activeElement.closest('main')) { // the button that led here was drawn anew
    [...document.querySelectorAll('main button.name')].find(button => button.textContent === shown)?.focus();
  }
});
byId('passivated').addEventListener('click', () => {
  const {state} = byId('filter').elements;
  state.value = 'PASSIVATED';
  state.focus();
  attempt(list);
});
byId('filter').addEventListener('input', () => attempt(list));
byId('filter').addEventListener('submit', event => event.preventDefault());

byId('configured').addEventListener('toggle', () => attempt(async () => fill(byId('settings'), [
  ['key', row => row.key, 'long'], ['value', row => row.value, 'long'], ['from', row => row.source, 'long'],
], await ask('api/settings'), 'Nothing but defaults')));

function unlocked() {
  document.body.classList.toggle('unlocked', Boolean(sessionStorage.getItem('token')));
  byId('unlock').textContent = sessionStorage.getItem('token') ? 'Lock changes' : 'Unlock changes';
}
byId('unlock').addEventListener('click', () => {
  if (sessionStorage.getItem('token')) {
    sessionStorage.removeItem('token');
    unlocked();
  } else {
    byId('token').showModal();
  }
});
byId('token').addEventListener('close', () => {
  const field = byId('token').querySelector('input');
  if (byId('token').returnValue && field.value) {
    sessionStorage.setItem('token', field.value.trim());
    prompted = false;
  }
  field.value = '';
  unlocked();
});

async function attempt(what) {
  try {
    await what();
  } catch (failed) {
    byId('state').replaceChildren(make('span', {className: 'bad'}, (failed.status ? '' : 'No answer: ') + failed.message));
    if (failed.status === 403 && !prompted) {
      prompted = true;
      byId('token').showModal();
    }
  }
}

async function goOn() {
  await attempt(look);
  await attempt(list);
  setTimeout(goOn, LOOK_MILLIS);
}

unlocked();
goOn().then(() => location.hash.length > 1 && attempt(() => show(decodeURIComponent(location.hash.slice(1)))));
