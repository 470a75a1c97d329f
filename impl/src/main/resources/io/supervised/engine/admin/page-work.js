// The queues with their jobs, and the workflows with their runs. A count of runs costs as much as their number, so only the shown kind is read.

import {act, get, post} from './page-api.js';
import {openChild} from './page-child.js';
import {currentKind, navigate, offerKinds, parameter, parameters} from './page-navigation.js';
import {selectQueue} from './page-queue.js';
import {badge, byId, capitalize, count, fill, keyed, link, make, note, options, time, update, uptime} from './page-view.js';

const PAGE_SIZE = 20;

const TERMS = {
  queues: {group: 'Queue', items: 'jobs', usualStatus: 'waiting', time: status => status === 'scheduled' ? 'Due' : 'Since'},
  workflows: {group: 'Workflow', items: 'runs', usualStatus: 'running', time: () => 'Started'},
};
const termsOf = kind => TERMS[kind] ?? {group: 'Name', items: 'items', time: () => 'Since'};

const STATE_TONES = {active: 'good', paused: 'warn', stalled: 'bad'};
const STATUS_TONES = {failed: 'warn', stuck: 'bad'};

/** Each is replaced when the operator chooses something else, so that a late response is ignored. */
let groups = {};
let listing = {};

const pathOf = (...segments) => ['work', ...segments].map(encodeURIComponent).join('/');
const statusesOf = group => Object.keys(group).filter(key => typeof group[key] === 'number');

function actionButton(action, subject, key, send) {
  const label = capitalize(action);
  const onclick = ({target}) => confirm(`${label} ${subject}?`)
    && act(target, () => send().then(() => `${subject} has accepted the action ${action}.`));
  return keyed(key, make('button', {type: 'button', value: action, ariaLabel: `${label}: ${subject}`, onclick}, label));
}

function listLink(text, kind, name, status, key) {
  return keyed(key, link(text, () => {
    navigate({view: kind, name, status});
    byId('work-status').focus({preventScroll: true});
    if (matchMedia('(max-width: 40rem)').matches) { // the groups fill such a screen
      byId('work-listing').scrollIntoView();
    }
  }));
}

function countLink(kind, group, status) {
  const button = listLink(count(group[status]), kind, group.name, status, `${status} ${group.name}`);
  button.ariaLabel = `${count(group[status])} ${status}: ${group.name}`;
  button.classList.add(group[status] ? STATUS_TONES[status] ?? 'accent' : 'soft');
  return button;
}

function groupColumns(kind, rows) {
  const terms = termsOf(kind);
  const statuses = statusesOf(rows[0] ?? {});
  const hasStates = rows.some(row => row.state);
  const buttons = ({name, actions}) => actions.flatMap((action, at) =>
    [actionButton(action, name, `action ${at} ${name}`, () => post(pathOf(kind, name, action))), ' ']);
  return [
    [terms.group, row => listLink(row.name, kind, row.name, terms.usualStatus ?? statuses[0], 'name ' + row.name), 'long'],
    hasStates && ['State', row => [badge(row.state, STATE_TONES[row.state] ?? 'soft'), ...row.note ? [' ', badge(row.note, 'warn')] : []], 'wrapping'],
    ...statuses.map(status => [capitalize(status), row => countLink(kind, row, status), 'number']),
    hasStates && ['Oldest waiting (UTC)', row => row.oldestWaiting && [time(row.oldestWaiting), make('small', {}, `for ${row.waited}`)]],
    rows.some(row => row.actions.length) && ['', buttons, 'number'],
  ].filter(Boolean);
}

/** Shows a refusal beside its table, which is dimmed so that old figures do not pass for current ones. Skips a read while another is pending. */
async function read(subject, isCurrent, table, request, show) {
  if (subject.loading) {
    subject.outdated = true;
    return;
  }
  Object.assign(subject, {loading: true, outdated: false});
  const {answer, error} = await request().then(answer => ({answer}), failed => ({error: failed.message}));
  subject.loading = false;
  if (isCurrent()) {
    note(table + '-error', error);
    byId(table).classList.toggle('outdated', Boolean(error));
    if (answer) {
      show(answer);
    } else if (!subject.answered) {
      fill(table, [], []);
    }
    subject.answered ||= Boolean(answer);
    if (subject.outdated) { // an action may have ended after the request had begun
      await read(subject, isCurrent, table, request, show);
    }
  }
}

function clear(table) {
  update(byId(table), null, () => [make('tr', {}, make('td', {className: 'soft'}, 'Reading…'))]);
  byId(table).classList.remove('outdated');
  note(table + '-error', '');
}

export async function showGroups() {
  const asked = groups;
  if (asked.kind) {
    await read(asked, () => asked === groups, 'work-groups', () => get(pathOf(asked.kind)), found => {
      const waited = since => since && uptime(Math.max(0, (Date.now() - Date.parse(since)) / 1000));
      const rows = found.map(row => ({...row, waited: waited(row.oldestWaiting)}));
      fill('work-groups', groupColumns(asked.kind, rows), rows, `This application has no ${asked.kind}`);
      asked.statuses = statusesOf(found[0] ?? {});
      showStatuses();
    });
  }
}

function showStatuses() {
  options(byId('work-status'), groups.statuses ?? [listing.status]);
  byId('work-status').value = listing.status;
}

function showPages({kind, name, status, cause, cursors}, next) {
  const list = [['view', kind], ['name', name], ['status', status]];
  const turn = (text, to) => link(text, () => navigate([...list, ...cause ? [['cause', cause]] : [], ...to.map(cursor => ['from', cursor])]));
  update(byId('work-pages'), [list, cause, cursors, next], () => [
    cause && link('All causes', () => navigate(list)),
    (cursors.length || next) && `Page ${cursors.length + 1}`,
    cursors.length > 1 && turn('First page', []),
    cursors.length && turn('Previous page', cursors.slice(0, -1)),
    next && turn('Next page', [...cursors, next]),
  ].filter(Boolean).flatMap((part, at) => at ? [' · ', part] : [part]));
}

export async function showItems() {
  const asked = listing;
  const {kind, name, status, cause, cursors} = asked;
  if (name) {
    const terms = termsOf(kind);
    const query = {status, limit: PAGE_SIZE, ...cause && {cause}, ...cursors.length && {from: cursors.at(-1)}};
    const buttons = ({child, actions}) => actions.flatMap(action =>
      [actionButton(action, child, `${action} ${child}`, () => post('child/act', {name: child, action})), ' ']);
    await read(asked, () => asked === listing, 'work-items', () => get(pathOf(kind, name), query), ({items, next}) => {
      fill('work-items', [
        ['Id', row => keyed(row.child, link(row.id, () => openChild(row.child))), 'long'],
        [terms.time(status) + ' (UTC)', row => time(row.time), 'wrapping'],
        items.some(row => row.detail) && [status === 'running' ? 'Progress or last failure' : 'Last failure', row => row.detail, 'long detail'],
        ['', buttons, 'number wrapping'],
      ].filter(Boolean), items, `No ${cursors.length ? 'further ' : ''}${status} ${terms.items}`);
      showPages(asked, next);
    });
  }
}

export const showKinds = async () => offerKinds((await get('work')).kinds);

document.addEventListener('navigated', () => {
  const kind = currentKind();
  const name = kind && parameter('name');
  const status = parameter('status') ?? termsOf(kind).usualStatus ?? '';
  const [cause, cursors] = [parameter('cause'), parameters('from')];
  if (kind !== groups.kind) {
    groups = {kind};
    byId('work-title').replaceChildren(capitalize(kind ?? ''), ' ', make('small', {}, `select a number to list those ${termsOf(kind).items}`));
    clear('work-groups');
    showGroups();
  }
  const same = kind === listing.kind && name === listing.name && status === listing.status && cause === listing.cause;
  if (same && cursors.join() !== listing.cursors.join()) {
    listing = {kind, name, status, cause, cursors};
    showItems();
  } else if (!same) {
    listing = {kind, name, status, cause, cursors};
    selectQueue(kind === 'queues' && name || undefined, status, cause);
    byId('work-listing').hidden = !name;
    byId('work-group').textContent = `${capitalize(termsOf(kind).items)} of ${name}` + (cause ? ' with one cause' : '');
    clear('work-items');
    showStatuses();
    showPages(listing);
    showItems();
  }
});
byId('work-status').addEventListener('input', ({target}) => navigate({view: listing.kind, name: listing.name, status: target.value}));
