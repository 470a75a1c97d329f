// What the page shows of one queue beside its jobs: the charts, the limits and the causes of failures. Also changes jobs in bulk.

import {act, get, notify, post} from './page-api.js';
import {drawChart} from './page-charts.js';
import {navigate} from './page-navigation.js';
import {badge, byId, capitalize, count, fill, keyed, link, make, note, time, update} from './page-view.js';

const INTERVAL_SECONDS = 30;

const CHARTS = {
  'throughput-chart': [['succeeded', 'succeededPerSecond', 'accent']],
  'failures-chart': [['failed', 'failedPerSecond', 'bad']],
  'wait-chart': [['longest', 'waitMillis', 'warn']],
};

/** The actions for all jobs of a status. */
const ACTIONS = {
  scheduled: ['start', 'cancel'], waiting: ['cancel'], running: ['cancel'],
  succeeded: ['delete'], failed: ['retry', 'delete'], cancelled: ['retry', 'delete'],
};
const DONE = {start: 'Started', cancel: 'Cancelled', retry: 'Retried', delete: 'Deleted'};

/** The selected queue, status and cause. It is replaced by each selection, so that a late response is ignored. */
let selected = {};
let points = [];

const pathOf = (queue, ...rest) => ['work', 'queues', queue, ...rest].map(encodeURIComponent).join('/');

/** The node changes one page for each request. */
async function changeAll(queue, action, query) {
  const total = {changed: 0, skipped: 0};
  for (let from = ''; from !== undefined;) {
    const page = await post(pathOf(queue, 'jobs', action), {...query, ...from && {from}}).catch(failed => {
      throw Object.assign(failed, {message: (total.changed ? `Stopped after ${count(total.changed)} jobs. ` : '') + failed.message});
    });
    total.changed += page.changed;
    total.skipped += page.skipped;
    from = page.next;
    notify(`${DONE[action]} so far: ${count(total.changed)}. Keep this page open.`, 'accent');
  }
  return `${DONE[action]}: ${count(total.changed)}.` + (total.skipped ? ` Skipped, because they do not offer that: ${count(total.skipped)}.` : '');
}

function bulkButtons(queue, status, cause, key) {
  const subject = `all ${status} jobs of ${queue}` + (cause ? ' with this cause' : '');
  return (ACTIONS[status] ?? []).flatMap(action => {
    const label = capitalize(action);
    const onclick = ({target}) => confirm(`${label} ${subject}?`) && act(target, () => changeAll(queue, action, {status, ...cause && {cause}}));
    const className = ['cancel', 'delete'].includes(action) ? 'bad' : '';
    return [keyed(`${key} ${action}`, make('button', {type: 'button', value: action, className, ariaLabel: `${label} ${subject}`, onclick}, label + ' all')), ' '];
  });
}

function showLimits(queue, limits) {
  const send = (button, query, outcome) => act(button, () => post(pathOf(queue, 'limits'), query).then(() => outcome));
  const change = ({name, value}) => ({target}) => {
    const given = prompt(`New ${name} of ${queue}. It holds until it is reset, also after a deployment.`, value);
    return given && send(target, {[name]: given}, `The ${name} of ${queue} is ${given}.`);
  };
  const reset = ({name}) => ({target}) => send(target, {[name]: 'reset'}, `The ${name} of ${queue} is that of the application again.`);
  update(byId('queue-limits'), [queue, limits], () => limits.map(limit => make('div', {},
    make('dt', {}, capitalize(limit.name.replace('-', ' '))),
    make('dd', {}, make('strong', {}, limit.value || 'unknown'), ' ', limit.changed ? badge('changed', 'warn') : ''),
    make('dd', {},
      make('button', {type: 'button', className: 'name', ariaLabel: 'Change ' + limit.name, onclick: change(limit)}, 'Change'),
      ...limit.changed ? [' · ', make('button', {type: 'button', className: 'name', ariaLabel: 'Reset ' + limit.name, onclick: reset(limit)}, 'Reset')] : []))));
}

function showCauses(queue, causes) {
  byId('queue-failures').hidden = !causes.length;
  const list = cause => () => {
    navigate({view: 'queues', name: queue, status: 'failed', cause});
    byId('work-listing').scrollIntoView();
  };
  fill('queue-causes', [
    ['Latest failure', row => row.failure, 'long'],
    ['Jobs', row => keyed(row.cause, link(count(row.jobs), list(row.cause))), 'number'],
    ['Latest (UTC)', row => time(row.latest), 'number'],
    ['', row => bulkButtons(queue, 'failed', row.cause, row.cause), 'number'],
  ], causes.map(row => ({...row, queue})));
}

function showCharts() {
  if (selected.queue) { // a hidden chart has no width
    Object.entries(CHARTS).forEach(([id, series]) => drawChart(id, series, points));
  }
}

export async function showQueue() {
  const asked = selected;
  if (asked.queue) {
    const {answer, error} = await get(pathOf(asked.queue, 'details')).then(answer => ({answer}), failed => ({error: failed.message}));
    if (asked === selected) {
      note('queue-error', error);
      if (answer) {
        points = answer.activity.slice(0, -1) // the last interval has not ended
          .map(each => ({...each, succeededPerSecond: each.succeeded / INTERVAL_SECONDS, failedPerSecond: each.failed / INTERVAL_SECONDS}));
        showLimits(asked.queue, answer.limits);
        showCauses(asked.queue, answer.causes);
        showCharts();
      }
    }
  }
}

/** Without a queue, it hides all that belongs to one. */
export function selectQueue(queue, status, cause) {
  if (queue !== selected.queue) {
    points = [];
    showLimits(queue, []);
    showCauses(queue, []);
  }
  selected = {queue, status, cause};
  document.querySelectorAll('.of-queue').forEach(part => part.hidden = !queue);
  byId('queue-name').textContent = queue ?? '';
  update(byId('work-bulk'), selected, () => queue ? bulkButtons(queue, status, cause, 'all') : []);
  showCharts();
  showQueue();
}

/** Puts failed jobs on the first screen, and returns their number. */
export async function showFailedJobs() {
  const {kinds} = await get('work');
  const queues = kinds.includes('queues') ? (await get('work/queues')).filter(row => row.failed) : [];
  byId('failed-jobs').hidden = !queues.length;
  fill('failed-queues', [
    ['Queue', ({name}) => link(name, () => navigate({view: 'queues', name, status: 'failed'})), 'long'],
    ['Failed', row => count(row.failed), 'number'],
  ], queues.map(({name, failed}) => ({name, failed})));
  return queues.reduce((sum, row) => sum + row.failed, 0);
}

addEventListener('resize', showCharts);
