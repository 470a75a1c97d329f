// The dialog of one child: its facts, state, timers and history.

import {act, get, notify, post, request} from './page-api.js';
import {clearDeliveries, refreshDeliveries} from './page-deliveries.js';
import {pushLocation} from './page-navigation.js';
import {badge, byId, capitalize, childStatus, count, duration, figure, fill, link, make, note, time, update} from './page-view.js';

let shown = null;
let explained = {};
let runStatus;
let loadedState = '';
const inspecting = new Set();

export const CHILD_COLUMN = ['Child', row => row.child && link(row.child, () => openChild(row.child)), 'long'];

/** Event kinds are part of the HTTP API, so only their labels can differ. */
const EVENT_LABELS = {'stood still': 'paused', 'went on': 'resumed', 'leaves': 'node leaves'};

export const EVENT_COLUMNS = [
  ['Time (UTC)', row => time(row.at)],
  ['Event', row => EVENT_LABELS[row.event] ?? row.event],
  CHILD_COLUMN,
  ['Node', row => row.node],
  ['Detail', row => row.detail, 'long'],
];

const RESULT_TONES = {succeeded: 'good', failed: 'bad', none: 'soft'};

export const TIMER_COLUMNS = [
  CHILD_COLUMN,
  ['Method', row => row.method],
  ['Schedule', row => row.schedule],
  ['Last run (UTC)', row => time(row.lastRun)],
  ['Result', row => [badge(row.result, RESULT_TONES[row.result]), ' ', row.failure || (row.lastRun ? duration(row.millis) : '')], 'long'],
  ['Next run (UTC)', nextRun],
  ['', row => [runButton(row), ' ', pauseButton(row)], 'number'],
];

/** A timer can be both paused and running, because a pause interrupts no run. */
function nextRun({running, nextRun, pausedSince}) {
  const run = running ? badge('running', 'accent') : time(nextRun);
  return pausedSince ? [run, ' ', badge('paused', 'warn'), ' since ' + time(pausedSince)] : run;
}

function pauseButton({child, method, pausedSince}) {
  const timer = method + ' of ' + child;
  const [label, route, outcome] = pausedSince ? ['Resume', 'resume-job', 'is resumed'] : ['Pause', 'pause-job', 'is paused'];
  const onclick = ({target}) => confirm(`${label} ${timer}?`) && act(target, async () => {
    const {running} = await post('child/' + route, {name: child, method});
    return `${timer} ${outcome}.` + (running ? ' A run is still in progress.' : '');
  });
  return make('button', {type: 'button', ariaLabel: label + ': ' + timer, onclick}, label);
}

function runButton({child, method, running}) {
  const timer = method + ' of ' + child;
  const onclick = ({target}) => confirm(`Run ${timer} now?`) && act(target, async () => {
    const {result, failure} = await post('child/run', {name: child, method});
    if (result === 'failed') {
      throw new Error(`${timer} failed: ${failure}`);
    }
    return timer + (result === 'running' ? ' is still running.' : ' succeeded.');
  });
  return make('button', {type: 'button', className: 'run', ariaLabel: 'Run now: ' + timer, disabled: running, onclick}, 'Run now');
}

function facts(child) {
  return [
    ['Status', child.state && (!runStatus || !['ACTIVE', 'PASSIVATED'].includes(child.state)) && childStatus(child, false)], // a run has its own
    ['Bean', child.bean],
    ['Node', child.node ?? child.holder],
    ['Since (UTC)', time(child.since)],
    ['Restarts', count(child.restarts)],
    ['Last failure', child.reason],
    ['Running', child.running && `${child.running} for ${duration(child.runningMillis)}`],
    ['Queued calls', child.waiting && count(child.waiting)],
    ['Last minute', child.calls && `${count(child.calls)} calls, ${count(child.failed)} with an exception, mean ${duration(child.meanMillis)}, `
      + `p99 ${duration(child.p99Millis)}, ${figure(child.busyPercent)} % busy`],
  ].filter(([, value]) => value).flatMap(([label, value]) => [make('dt', {}, label), make('dd', {}, value)]);
}

function showFacts() {
  update(byId('child-facts'), [explained, runStatus], () => facts(explained));
  byId('child-actions').querySelector('[data-action=restart]').hidden = Boolean(runStatus) && explained.state !== 'GIVEN_UP';
}

function actionButton(name, action) {
  const onclick = ({target}) => confirm(`${capitalize(action)} ${name}?`)
    && act(target, () => post('child/act', {name, action}).then(() => `${name} has accepted the action ${action}.`));
  return make('button', {type: 'button', value: action, onclick}, capitalize(action));
}

/** Shows what an entity reports about itself. The dialog does not wait for it, as for the deliveries. */
async function refreshView(name) {
  inspecting.add(name);
  const {rows = [], actions = [], ...own} = await get('child/inspect', {name}).catch(failed => ({error: failed.message}));
  inspecting.delete(name);
  if (name === shown) {
    runStatus = own.workflow;
    showFacts();
    update(byId('view-facts'), own, () => Object.entries(own).flatMap(([label, value]) => [make('dt', {}, capitalize(label)), make('dd', {}, value)]));
    fill('view-rows', Object.keys(rows[0] ?? {}).map((key, at, keys) => [capitalize(key), row => row[key], at === keys.length - 1 ? 'long' : '']), rows);
    byId('view-rows').hidden = !rows.length;
    update(byId('view-actions'), [name, actions], () => actions.flatMap(action => [actionButton(name, action), ' ']));
    byId('child-view').hidden = false;
  }
}

/** Leaves the state editor alone: each read of a state is logged, and the operator may be typing. */
export async function refreshChild() {
  const child = shown && await get('child', {name: shown});
  if (child && child.child === shown) {
    const exists = child.exists && !child.item; // a library serves an item, which is no child
    const withoutChild = columns => columns.filter(column => column !== CHILD_COLUMN);
    byId('child-name').textContent = shown;
    byId('view-title').textContent = child.item ? 'Job' : 'Progress';
    byId('child-why').textContent = child.item ? '' : (exists ? '' : 'There is no such child. ') + child.why;
    const similar = child.item ? [] : child.didYouMean ?? [];
    update(byId('child-similar'), similar, () => similar.flatMap(name => ['Did you mean ', link(name, () => openChild(name)), '? ']));
    byId('child-existing').hidden = !exists;
    byId('child-history').hidden = Boolean(child.item);
    byId('child-scheduled').hidden = !child.jobs.length;
    explained = child.item ? {} : child;
    showFacts();
    fill('child-timers', withoutChild(TIMER_COLUMNS), child.jobs);
    fill('child-events', withoutChild(EVENT_COLUMNS), child.events.reverse(), 'No events since this node joined');
    if (!child.item && !(exists && child.operable)) {
      byId('child-view').hidden = true;
    } else if (!inspecting.has(shown)) {
      refreshView(shown);
    }
    if (exists) {
      refreshDeliveries(shown, openChild);
    } else {
      clearDeliveries();
    }
  }
}

/** Opens the child of that name, or else the only entity or job that has it as its id. */
export async function findChild(text) {
  const {didYouMean = []} = await get('child', {name: text}).catch(() => ({})); // the dialog reports the failure
  await openChild(didYouMean.length === 1 ? didYouMean[0] : text);
}

/** Puts the name into the URL, so that the link can be shared, and the browser's back button closes the dialog. */
export async function openChild(name) {
  shown = name;
  runStatus = undefined;
  showState('');
  clearDeliveries();
  byId('child-view').hidden = true;
  note('child-notice', '');
  const fragment = '#' + encodeURIComponent(name);
  if (location.hash.length > 1) {
    history.replaceState(null, '', fragment);
  } else {
    pushLocation(fragment);
  }
  await refreshChild().then(() => shown === name && byId('child').showModal(), failed => notify(failed.message, 'bad'));
}

/** The state stays text, because JavaScript would round its large numbers. */
function showState(json) {
  loadedState = json;
  byId('state-json').value = json;
  byId('state-editor').hidden = !json;
  byId('state-changes').hidden = true;
  byId('state-show').textContent = json ? 'Reload state' : 'Show state';
}

async function loadState(name) {
  const json = await request('child/state', {name});
  if (name === shown) {
    showState(json);
  }
}

const CHANGE_COLUMNS = [['Field', row => row.field, 'long'], ['From', row => row.from, 'long'], ['To', row => row.to, 'long']];

/** Lists the changes of a replacement or a dry run, and returns their summary. */
function showChanges(name, {changed, changes}) {
  if (name === shown) {
    fill('state-changes', CHANGE_COLUMNS, changes);
    byId('state-changes').hidden = !changed;
  }
  return `Changed values: ${count(changed)}${changed > changes.length ? `, of which ${changes.length} are listed` : ''}.`;
}

byId('state-json').addEventListener('input', () => byId('state-changes').hidden = true);
byId('state-preview').addEventListener('click', ({target}) => act(target, async () => {
  const name = shown;
  const answer = await post('child/state', {name, 'dry-run': true}, byId('state-json').value);
  return 'The state is valid and was not replaced. ' + showChanges(name, answer);
}));
byId('state-show').addEventListener('click', ({target}) => act(target, () => loadState(shown)));
byId('state-replace').addEventListener('click', ({target}) => {
  const name = shown;
  if (confirm(`Replace the state of ${name}? An active child restarts.`)) {
    act(target, async () => {
      const answer = await post('child/state', {name}, byId('state-json').value);
      await loadState(name).catch(() => showState('')); // the replacement itself has succeeded
      return `The state of ${name} was replaced. ${showChanges(name, answer)}`;
    });
  }
});
byId('state-export').addEventListener('click', () => {
  const href = URL.createObjectURL(new Blob([loadedState], {type: 'application/json'}));
  make('a', {href, download: shown + '.json'}).click();
  URL.revokeObjectURL(href);
});

const DONE = {restart: 'was restarted.', move: 'was moved.', terminate: 'was terminated.'};

byId('child-actions').addEventListener('click', ({target}) => {
  const [name, action] = [shown, target.dataset.action];
  const warning = explained.terminationWarning ? `\n\n${explained.terminationWarning}.` : '';
  if (action === 'move' && byId('target').value === explained.node) {
    notify(`Nothing has changed, because ${name} already runs on ${explained.node}.`, 'warn');
  } else if (action && (action !== 'terminate' || confirm(`Terminate ${name} and delete its state?${warning}`))) {
    const query = action === 'move' ? {name, node: byId('target').value} : {name};
    act(target, () => post('child/' + action, query).then(() => name + ' ' + DONE[action]));
  }
});
['cancel', 'submit'].forEach(type => byId('child').addEventListener(type, event => {
  if (byId('state-json').value !== loadedState && !confirm('Discard your changes to the state?')) {
    event.preventDefault();
  }
}));
byId('child').addEventListener('close', () => {
  if (!document.activeElement.closest('main, header')) { // a refresh has replaced the link that opened the dialog
    [...document.querySelectorAll('main button.name')]
      .find(button => button.offsetParent && (button.dataset.key ?? button.textContent) === shown)?.focus({preventScroll: true});
  }
  shown = null;
  showState('');
  if (location.hash.length > 1) {
    history.replaceState({spent: true}, '', '#');
  }
});
