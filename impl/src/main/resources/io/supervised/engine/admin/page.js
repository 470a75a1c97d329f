// The overview. Each part polls on its own, so that a slow or failing report does not hide the others.

import {act, askForToken, get, post} from './page-api.js';
import {showHistory} from './page-charts.js';
import {CHILD_COLUMN, EVENT_COLUMNS, TIMER_COLUMNS, findChild, openChild, refreshChild} from './page-child.js';
import {currentView, navigate, parameter} from './page-navigation.js';
import {showFailedJobs, showQueue} from './page-queue.js';
import {
  answering, badge, bar, byId, bytes, childStatus, count, duration, failures, figure, fill, link, listedErrors, make, note, options, stuckRuns,
  time, update, uptime,
} from './page-view.js';
import {showGroups, showItems, showKinds} from './page-work.js';

const FAST_MILLIS = 2000;
const SLOW_MILLIS = 5000;
const TYPING_MILLIS = 200;
const SAMPLE_SECONDS = 5;
const UNKNOWN = 'unknown';

const COUNTS = [
  ['Children', row => count(row.children), 'number'],
  ['Active', row => count(row.active), 'number'],
  ['Given up', row => failures(row.givenUp), 'number'],
  ['Restarts', row => count(row.restarts), 'number'],
];
const CALLS = [
  ['Calls', row => count(row.calls), 'number'],
  ['Exceptions', row => count(row.failed), 'number'], // not red: most are the application's own refusals
  ['Mean', row => row.calls ? duration(row.meanMillis) : '', 'number'],
  ['p99', row => row.calls ? duration(row.p99Millis) : '', 'number'],
];
const BUSY = ['Busy', row => figure(row.busyPercent) + ' %', 'number'];
const CHILD_COLUMNS = [
  CHILD_COLUMN,
  ['Bean', row => row.bean],
  ['Status', childStatus],
  ['Node', row => row.node],
  ['Since (UTC)', row => time(row.since)],
  ['Restarts', row => count(row.restarts), 'number'],
  ...CALLS,
  ['Last failure', row => row.reason, 'long'],
];

const filter = byId('filter');
const search = byId('search').elements.name;
const beanNames = new Set();

function filterLink(text, field, value) {
  return link(text, () => {
    navigate({view: 'children', [field]: value});
    filter.elements[field].focus();
    filter.scrollIntoView();
  });
}

const filterQuery = () => Object.fromEntries([...new FormData(filter)].filter(([, value]) => value));

/** The URL has the filters of the children, so that it can be shared. */
function followFilters() {
  if (currentView() === 'children') {
    for (const select of filter.elements) {
      const value = parameter(select.name) ?? '';
      if (![...select.options].some(option => option.value === value)) {
        select.append(make('option', {value}, value));
      }
      select.value = value;
    }
    attempt(showChildren);
  }
}

/** Merges problems whose messages differ only in the name or address of the node that reports them. */
function merged(problems) {
  const groups = new Map();
  for (const problem of problems) {
    const key = problem.kind + problem.message.replaceAll(`'${problem.reportedBy}'`, '').replace(/\S+:\d+/, '');
    const first = groups.get(key);
    groups.set(key, first ? {
      ...first,
      count: first.count + problem.count,
      reportedBy: first.reportedBy + ', ' + problem.reportedBy,
      since: [first.since, problem.since].sort()[0],
    } : problem);
  }
  return [...groups.values()];
}

/** Names each error of a JDBC driver only in the first problem that it causes. */
function withoutRepeatedErrors(problems) {
  listedErrors.clear();
  const once = (match, fact, error) => {
    const text = listedErrors.has(error) ? fact + 'the same error as above' : match;
    listedErrors.add(error);
    return text;
  };
  const factAndError = /^(SUPV\d+: .*?: )(.*\(SQLState \w+\)|.*?(?=\. ))/;
  return problems.map(row => /^(store|discovery)-/.test(row.kind) ? {...row, message: row.message.replace(factAndError, once)} : row);
}

let storeIsDown = false;

/** Has its own request, because the status also waits for counts that an outage can delay or refuse. */
async function showProblems() {
  const {summary, problems} = await get('problems');
  storeIsDown = problems.some(({kind}) => ['store-failing', 'discovery-failing'].includes(kind));
  byId('trouble').hidden = !problems.length;
  update(byId('summary'), summary, () => [summary ?? '']);
  fill('problems', [
    ['Kind', row => badge(row.kind, 'bad')],
    ['Message', row => row.message, 'long'],
    ['Affected', row => count(row.count), 'number'],
    ['Reported by', row => row.reportedBy],
    ['Since (UTC)', row => time(row.since)],
  ], withoutRepeatedErrors(merged(problems)));
}

let failedJobs = 0;
let lastStatus = null;

async function countFailedJobs() {
  failedJobs = await showFailedJobs().catch(() => failedJobs); // the problem list tells why a queue does not answer
  if (lastStatus && !document.body.classList.contains('stale')) {
    showHeader(lastStatus);
  }
}

function showHeader({cluster, problems: reported, silentNodes, quorum, ready, answeredBy}) {
  const problems = merged(reported);
  const summary = (problems.length || 'No') + (problems.length === 1 ? ' problem' : ' problems');
  const silent = silentNodes.length ? (quorum ? ' No report from' : ' It cannot ask') + ` ${silentNodes.join(', ')}.` : '';
  const detail = ` Node ${answeredBy} has ${quorum ? '' : 'no '}quorum${ready ? '' : ' and is not ready'}.` + silent;
  const failed = failedJobs ? [link(badge(`${count(failedJobs)} failed ${failedJobs === 1 ? 'job' : 'jobs'}`, 'warn'), () => navigate({view: 'queues'}))] : [];
  const health = problems.length || !failedJobs ? [badge(summary, problems.length ? 'bad' : silentNodes.length ? 'warn' : 'good'), ' '] : [];
  update(byId('state'), [summary, failedJobs, detail], () => [...health, ...failed, detail]);
  byId('cluster').textContent = cluster;
  document.title = (problems.length ? `(${problems.length}) ` : '') + cluster + ' · Supervised';
}

/** While one of these problems lasts, the store or the registry lacks some children. */
const HIDING_CHILDREN = ['store-failing', 'store-lost-rows', 'state-unavailable', 'grid-merging'];

let countsAreWhole = true;
let unanswered = null;

const atLeast = (value, {silentNodes}) => (silentNodes.length ? '≥ ' : '') + count(value);

function showTotals(status, top, stores) {
  const refusing = stores.filter(store => store.failing && store.onFailure === 'refuse').map(store => store.node);
  const unavailable = status.nodes.filter(row => refusing.includes(row.node)).reduce((sum, row) => sum + row.active, status.unavailable);
  const notable = (value, text) => make('span', {className: value ? (status.healthy ? 'warn' : 'bad') : ''}, text);
  update(byId('totals'), [status, top, unavailable, unanswered], () => [
    ['Nodes', status.quorum ? count(status.nodes.length) : UNKNOWN],
    ['Active children', status.quorum ? filterLink(count(status.active), 'state', 'ACTIVE') : UNKNOWN],
    ['Passivated children', countsAreWhole ? filterLink(count(status.passivated), 'state', 'PASSIVATED') : UNKNOWN],
    ['Unavailable children', countsAreWhole ? notable(unavailable, count(unavailable)) : notable(true, UNKNOWN)],
    ['Calls, last minute', atLeast(top.calls, top)],
    ['Unanswered, last minute', unanswered ? notable(unanswered.calls, atLeast(unanswered.calls, unanswered)) : UNKNOWN],
  ].map(([label, value]) => make('div', {}, make('dt', {}, label), make('dd', {}, value))));
}

function nodeStatus(row) {
  if (row.missing) {
    return [badge('missing', 'bad'), make('small', {}, 'since ' + time(row.since))];
  }
  if (!answering.quorum) {
    return row.node === answering.node ? badge('no quorum', 'bad') : badge(UNKNOWN, 'warn');
  }
  return row.drained ? badge('drained', 'warn') : row.java ? badge('up', 'good') : badge('no report', 'warn');
}

function showStores(stores) {
  byId('stored').hidden = !stores.length;
  fill('stores', [
    ['Node', row => row.node],
    ['Status', row => row.failing ? badge('failing', 'bad') : badge('writing', 'good')],
    ['Location', row => row.location, 'long'],
    ['On failure', row => row.onFailure],
    ['Write latency', row => duration(row.writeLatencyMillis), 'number'],
    ['Backlog', row => count(row.backlog), 'number'],
  ], stores);
}

function showNodes(status, processes) {
  const known = status.nodes.map(row => status.quorum || row.node === status.answeredBy ? row : {node: row.node});
  const rows = known.map(node => ({...node, ...processes.nodes.find(process => process.node === node.node)}));
  fill('nodes', [
    ['Node', row => row.missing ? row.node : [filterLink(row.node, 'node', row.node), row.node === status.answeredBy ? make('small', {}, 'this node') : '']],
    ['Status', nodeStatus],
    ['Address', row => row.address],
    ['Release', row => row.release],
    ['Version', row => row.missing ? '' : row.version || 'unknown'],
    ['Commit', row => row.missing ? '' : row.commit || 'unknown'],
    ['Format level', row => row.formatLevel, 'number'],
    ['Java', row => row.java],
    ['Uptime', row => row.java && uptime(row.uptimeSeconds)],
    ['Heap', row => row.java && [bar(row.heapUsedBytes / row.heapMaxBytes), `${bytes(row.heapUsedBytes)} of ${bytes(row.heapMaxBytes)}`]],
    ...COUNTS,
  ], [...rows, ...processes.missing.map(node => ({...node, missing: true}))], 'No nodes');
  note('releases', processes.releases.length < 2 ? '' : 'Releases, oldest first: '
    + processes.releases.map(each => `${each.release} (nodes: ${count(each.nodes)}, running children: ${count(each.running)})`).join(', ') + '.');
  note('certificates', status.certificates.map(each => `The ${each.certificate} certificate expires on ${time(each.expires)} UTC.`).join(' '));
  [filter.elements.node, byId('target')].forEach(select => options(select, rows.map(row => row.node)));
}

async function showStatus() {
  const status = await get('status');
  Object.assign(answering, {node: status.answeredBy, quorum: status.quorum});
  const whole = status.quorum && !status.passivatedUnavailable && !status.problems.some(({kind}) => HIDING_CHILDREN.includes(kind));
  if (whole !== countsAreWhole) {
    countsAreWhole = whole;
    attempt(showBeans);
  }
  lastStatus = status;
  showHeader(status);
  const [processes, top] = await Promise.all([get('nodes'), get('top', {limit: 7})]);
  showTotals(status, top, processes.stores);
  showNodes(status, processes);
  showStores(processes.stores);
  fill('calls', [CHILD_COLUMN, ['Node', row => row.node], ...CALLS, BUSY], top.children, 'No calls');
  note('calls-note', top.commitBound?.length
    && `Calls to ${top.commitBound.join(', ')} queue behind commits. With @Pipelined, they would share writes.`);
}

function offerBeans(rows) {
  rows.filter(row => row.bean).forEach(row => beanNames.add(row.bean));
  options(filter.elements.bean, [...beanNames].sort());
}

async function showBeans() {
  const [beans, {methods, silentNodes}] = await Promise.all([get('beans'), get('methods')]);
  const whole = countsAreWhole && !beans.some(row => row.passivatedUnavailable);
  // There is no sum: a child that is activated or passivated between the two counts is in both or in neither.
  fill('beans', [
    ['Bean', row => filterLink(row.bean, 'bean', row.bean), 'long'],
    ['Active', row => answering.quorum ? count(row.active) : UNKNOWN, 'number'],
    ['Waiting to run', row => answering.quorum ? count(row.children - row.active - row.givenUp) : UNKNOWN, 'number'],
    ['Passivated', row => row.whole ? count(row.passivated) : UNKNOWN, 'number'],
    ...COUNTS.slice(2), ...CALLS, BUSY,
  ], beans.map(row => ({...row, whole})), whole ? 'No children' : '');
  note('beans-note', whole
    ? beans.some(row => row.passivated) && 'Active and passivated children are counted at different moments. Choose a type under Entities for its total.'
    : 'This node cannot count all children now, and beans may be missing. That does not mean that children are lost.');
  fill('methods', [['Method', row => row.bean + '.' + row.method, 'long'], ...CALLS, BUSY], methods, 'No calls');
  note('silent', silentNodes.length
    && `Call statistics exclude ${silentNodes.join(', ')}: ${answering.quorum ? 'no response, no admin endpoint, or an older version' : 'this node cannot ask without quorum'}.`);
  offerBeans(beans);
}

async function showEvents() {
  const routine = byId('routine').checked;
  const [events, plan] = await Promise.all([get('events', {routine}), get('plan')]);
  fill('events', EVENT_COLUMNS, events.reverse(), routine ? 'No events since this node joined' : 'No recent events except starts and passivations');
  byId('moves').hidden = !plan.length;
  fill('plan', [CHILD_COLUMN, ['From', row => row.from], ['To', row => row.to], ['Reason', row => row.reason, 'long']], plan.slice(0, 20));
}

async function showTimers() {
  const {jobs, more, silentNodes} = await get('jobs');
  fill('timers', TIMER_COLUMNS, jobs, 'None found. Reminders, including those with a cron expression, are listed with their child.');
  note('more-timers', (more ? 'There are more timers. Open a child to see its own. ' : '')
    + (silentNodes.length ? `Timers on ${silentNodes.join(', ')} are missing: ${answering.quorum ? 'no response, or an older version' : 'this node cannot ask without quorum'}.` : ''));
}

async function showCharts() {
  const {points, silentNodes} = await get('history');
  const rates = points.slice(-60 / SAMPLE_SECONDS).map(point => point.unansweredPerSecond);
  unanswered = {calls: Math.round(SAMPLE_SECONDS * rates.reduce((sum, rate) => sum + rate, 0)), silentNodes};
  showHistory(points);
}

/** Younger units end by themselves. */
const OPEN_UNIT_SECONDS = 5;

function forceButton({unit, status, waitingFor}) {
  const outcome = status === 'committed' ? 'commit' : 'abort';
  const force = async () => {
    const {complete, failures: reasons} = await post(`units/${unit}/${outcome}`, {confirm: unit});
    if (!complete) {
      throw new Error(reasons.map(({child, message}) => `${child}: ${message}.`).join(' '));
    }
    return `The unit ${unit} has ended.`;
  };
  const onclick = ({target}) =>
    confirm(`Force the unit to ${outcome} at ${waitingFor.join(', ')}? This cannot be undone.`) && act(target, force);
  return make('button', {type: 'button', className: 'bad', ariaLabel: `Force ${outcome}: ${unit}`, onclick}, 'Force ' + outcome);
}

/** While the store is down, a commit may be pending, and no outcome can be recorded. */
async function showUnits() {
  const units = (await get('units')).units.filter(row => row.seconds >= OPEN_UNIT_SECONDS).map(row => ({...row, storeIsDown}));
  const entity = name => link(name, () => openChild(name));
  byId('open-units').hidden = !units.length;
  fill('units', [
    ['Unit', row => row.unit, 'long'],
    ['Status', row => badge(row.storeIsDown ? 'waiting for the store' : row.status, 'warn')],
    ['Coordinator', row => entity(row.coordinator), 'long'],
    ['Waiting for', row => row.waitingFor.flatMap(name => [entity(name), ' ']), 'long'],
    ['Open for', row => uptime(row.seconds), 'number'],
    ['', row => row.storeIsDown ? '' : forceButton(row), 'number'],
  ], units);
}

async function showParked() {
  const {children, more, stuckRuns: stuck = []} = await get('parked');
  stuckRuns.clear();
  stuck.forEach(({child}) => stuckRuns.add(child));
  byId('stuck-runs').hidden = !stuck.length;
  fill('stuck', [CHILD_COLUMN], stuck);
  byId('parked-children').hidden = !children.length;
  byId('more-parked').hidden = !more;
  fill('parked', [CHILD_COLUMN, ['Parked', row => count(row.parked), 'number']], children);
}

/** The node refuses a listing while its store is unavailable. That must not hide the children that run. */
function unlisted(failed) {
  if (failed.status !== 409) {
    throw failed;
  }
  return {children: [], error: failed.message};
}

/** Lists children, passivated ones last, unless the query changes in the meantime. */
async function listChildren(table, hint, currentQuery) {
  const query = currentQuery();
  const queries = query.state || query.node ? [query] : [query, {...query, state: 'PASSIVATED'}];
  const pages = await Promise.all(queries.map(each => get('children', each).catch(unlisted)));
  if (JSON.stringify(query) === JSON.stringify(currentQuery())) {
    const rows = pages.flatMap(page => page.children.sort((one, other) => one.child.localeCompare(other.child, 'en', {numeric: true})));
    const error = pages.find(page => page.error)?.error;
    fill(table, CHILD_COLUMNS, rows, error ? '' : 'No matching children');
    note(table + '-error', error && 'The list is incomplete. ' + error);
    byId(hint).hidden = !pages.some(page => page.more);
    offerBeans(rows);
  }
}

async function showChildren() {
  filter.elements.node.disabled = filter.elements.state.value === 'PASSIVATED';
  await listChildren('children', 'more', filterQuery);
}

async function showResults() {
  if (search.value) {
    await listChildren('results', 'more-results', () => ({name: search.value}));
  }
  byId('found').hidden = !search.value;
}

async function showEntityTypes() {
  const {types} = await get('entities');
  byId('entity-section').hidden = !types.length;
  options(byId('entity-type'), types);
}

/** Read on request and not polled, because the count reads all entities. */
async function showEntities(from) {
  const type = byId('entity-type').value;
  const conditions = byId('entity-search').elements.where.value.split(';').map(text => text.trim()).filter(Boolean);
  const query = {...from && {from}, ...Object.fromEntries(conditions.map((text, at) => ['where' + (at + 1), text]))};
  const search = conditions.length > 0;
  const page = type
    ? await get('entities/' + encodeURIComponent(type) + (search ? '/search' : ''), query)
      .catch(failed => search && failed.status ? {entities: [], error: failed.message} : Promise.reject(failed))
    : {entities: []};
  if (type === byId('entity-type').value) {
    if (search) {
      note('entity-count', page.error ?? (page.entities.length ? 'Matches, ordered by id' : 'No entity matches'));
    } else if (!from) {
      note('entity-count', type && `Total: ${count(page.count)}, in no particular order`);
    }
    const values = Object.keys(page.entities[0]?.values ?? {}).map(field => [field, row => [row.values[field] ?? ''].flat().join(', '), 'long']);
    fill('entities', [['Id', row => row.id, 'long'], CHILD_COLUMN, ...search ? values : [['Status', childStatus]]], page.entities);
    const turn = (text, cursor) => link(text, () => attempt(() => showEntities(cursor)));
    byId('entity-pages').replaceChildren(...type ? [turn(from ? 'First page' : 'Refresh')] : [], ...page.more ? [' · ', turn('Next page', page.next)] : []);
  }
}

async function showSettings() {
  if (currentView() === 'configuration') {
    fill('settings', [
      ['Key', row => row.key, 'long'], ['Value', row => row.value, 'long'], ['Source', row => row.source, 'long'],
    ], await get('settings'), 'All settings have their defaults');
  }
}

let askedForToken = false;

/** Dims the page while the status is unavailable, so that old figures do not pass for current ones. */
async function attempt(show) {
  let stale = false;
  try {
    await show();
  } catch (failed) {
    stale = true;
    update(byId('state'), failed.message, () => [badge(failed.status ? 'Error' : 'No response', 'bad'), ' ' + failed.message]);
    if (failed.status === 403 && !askedForToken) {
      askedForToken = true;
      askForToken();
    }
  }
  if (show === showStatus) {
    document.body.classList.toggle('stale', stale);
  } else if (show === showProblems) {
    byId('trouble').classList.toggle('outdated', stale);
  }
}

/** A slow report is requested less often, which limits the load on a large cluster. A hidden tab needs only the status, for its title. */
async function poll(show, millis) {
  const begun = performance.now();
  if (!document.hidden || show === showStatus) {
    await attempt(show);
  }
  const rest = [showChildren, showResults, showGroups, showItems, countFailedJobs].includes(show) ? 10 : 2; // these may read all passivated children
  setTimeout(poll, Math.max(millis, rest * (performance.now() - begun)), show, millis);
}

const DONE = {drain: 'The drain has started.', resume: 'The node accepts children again.', rebalance: 'Rebalancing has started.'};

byId('actions').addEventListener('click', ({target}) => {
  const {action} = target.dataset;
  if (action && (action !== 'drain' || confirm('Move all children off this node?'))) {
    act(target, () => post(action).then(() => DONE[action]));
  }
});

let typing;
search.addEventListener('input', () => {
  clearTimeout(typing);
  typing = setTimeout(() => attempt(showResults).then(() => scrollTo(0, 0)), TYPING_MILLIS);
});
byId('search').addEventListener('submit', event => {
  event.preventDefault();
  if (search.value) {
    findChild(search.value);
  }
});
filter.addEventListener('input', () => navigate({view: 'children', ...filterQuery()}));
document.addEventListener('navigated', followFilters);
followFilters();
byId('entity-type').addEventListener('input', () => attempt(showEntities));
byId('entity-search').addEventListener('submit', event => {
  event.preventDefault();
  attempt(showEntities);
});
byId('routine').addEventListener('input', () => attempt(showEvents));
document.addEventListener('navigated', () => attempt(showSettings));

const FAST = [showProblems, showStatus, showEvents, refreshChild];
const SLOW = [showBeans, showCharts, showTimers, showUnits, showParked, showChildren, showEntityTypes, showResults, showSettings,
  showKinds, showGroups, showItems, showQueue, countFailedJobs];
FAST.forEach(show => poll(show, FAST_MILLIS));
SLOW.forEach(show => poll(show, SLOW_MILLIS));
['changed', 'visibilitychange'].forEach(type => document.addEventListener(type, () => document.hidden || [...FAST, ...SLOW].forEach(attempt)));

const followLink = () => attempt(() => location.hash.length > 1 && openChild(decodeURIComponent(location.hash.slice(1))));
addEventListener('popstate', () => location.hash.length > 1 ? followLink() : byId('child').close());
byId('token').addEventListener('close', () => byId('child').open || followLink()); // the link may have needed the token
followLink();
