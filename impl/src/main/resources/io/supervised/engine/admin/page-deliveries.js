// The reminders and outgoing messages in the dialog of a child, and the bulk changes of parked ones.

import {act, get, post} from './page-api.js';
import {badge, byId, count, failures, fill, link, make, note, time} from './page-view.js';

const TONES = {parked: 'bad', retrying: 'warn', pending: 'soft'};

/** Replaced for each child, so that a late response for the previous one is ignored. */
let view = {};

function button(label, name, id, confirmed, done) {
  const action = label.toLowerCase();
  const onclick = ({target}) => confirmed() && act(target, () => post('child/' + action, {name, id}).then(() => `${id} ${done}`));
  return make('button', {type: 'button', className: action, ariaLabel: `${label}: ${id}`, onclick}, label);
}

const detail = text => make('div', {className: 'soft'}, text);

const columns = (name, openChild) => [
  ['Delivery', row => [row.id, detail(row.messageType.replace(/.*[.$]/, ''))], 'long'],
  ['Receiver', row => row.receiver ? link(row.receiver, () => openChild(row.receiver)) : 'this child', 'long'],
  ['Due (UTC)', row => [time(row.due), detail(row.period && 'every ' + row.period.slice(2).toLowerCase())]],
  ['Failures', row => failures(row.failures), 'number'],
  ['Status', row => [badge(row.status, TONES[row.status]), detail(row.lastFailure)], 'long'],
  ['', ({id, status, drivesRun}) => [
    status === 'pending' ? '' : button('Retry', name, id, () => true, 'is being retried.'), ' ',
    drivesRun ? '' : button('Discard', name, id, () => confirm(`Discard ${id} of ${name}? This cannot be undone.`), 'was discarded.'),
  ], 'number'],
];

function show(tableColumns, rows, hint) {
  byId('child-pending').hidden = !rows.length && !hint;
  byId('child-parked').hidden = !rows.some(row => row.status === 'parked');
  byId('child-parked-discard').hidden = rows.some(row => row.status === 'parked' && row.drivesRun);
  fill('child-deliveries', tableColumns, rows);
  note('child-deliveries-note', hint);
}

export function clearDeliveries() {
  view = {};
  show([], [], '');
}

/** Never rejects. The dialog does not wait for it, because the request can take seconds during a failover. */
export async function refreshDeliveries(name, openChild) {
  const asking = Object.assign(view, {name});
  if (!asking.loading) {
    asking.loading = true;
    const {deliveries = [], total, error} = await get('child/deliveries', {name}).catch(failed => ({error: failed.message}));
    asking.loading = false;
    if (asking === view) {
      show(columns(name, openChild), deliveries, total > deliveries.length ? `Showing ${deliveries.length} of ${count(total)}.` : error);
    }
  }
}

/** Resolves to a summary, and rejects with it if some nodes or children were not reached. */
async function sweep(action, selection) {
  const {complete, deliveries, children, failed, failures: reasons, warnings} = await post('parked/' + action, selection);
  const summary = `Deliveries ${action === 'retry' ? 'retried' : 'discarded'}: ${count(deliveries)}. Children: ${count(children)}.`;
  if (!complete) {
    const messages = [...warnings, ...reasons.slice(0, 3)].map(({message}) => message + '.');
    throw new Error([summary, `Failed children: ${count(failed)}.`, ...messages].join(' '));
  }
  return summary;
}

for (const [action, label] of [['retry', 'Retry'], ['discard', 'Permanently discard']]) {
  const run = (button, selection, owner) =>
    confirm(`${label} the parked deliveries of ${owner}?`) && act(button, () => sweep(action, selection));
  byId('child-parked-' + action).addEventListener('click', ({target}) => run(target, {child: view.name}, view.name));
  byId('parked-' + action).addEventListener('click', ({target}) => {
    const bean = byId('parked-bean').value.trim();
    run(target, bean ? {bean} : {all: true}, bean ? 'all children of the bean ' + bean : 'all children');
  });
}
