// Draws histories as line charts.

import {byId, clock, duration, figure, make} from './page-view.js';

const LEFT = 56;
const TOP = 8;
const BOTTOM = 110;
const TIME_LABELS = 126;

/** A series is a label, the field of a point, and a colour class. */
const CHARTS = {
  'calls-chart': [['completed', 'callsPerSecond', 'accent']],
  'errors-chart': [['unanswered', 'unansweredPerSecond', 'warn'], ['thrown', 'failedPerSecond', 'soft']],
  'latency-chart': [['p99', 'p99Millis', 'warn'], ['mean', 'meanMillis', 'accent']],
};

function shape(tag, attributes, ...content) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.append(...content);
  return element;
}

/** The next round number, whose half is round too. */
function axisLimit(highest) {
  const unit = 10 ** Math.floor(Math.log10(highest || 1));
  return unit * [1, 2, 3, 4, 6, 8, 10].find(factor => factor * unit >= highest);
}

function chart(series, points, width) {
  const [first, last] = [points[0], points.at(-1)];
  const limit = axisLimit(Math.max(...points.flatMap(point => series.map(([, field]) => point[field]))));
  const elapsed = point => Date.parse(point.at) - Date.parse(first.at);
  const x = point => LEFT + (width - LEFT) * elapsed(point) / elapsed(last);
  const y = value => BOTTOM - (BOTTOM - TOP) * value / limit;
  const step = (width - LEFT) / (points.length - 1);
  const timed = series[0][1].endsWith('Millis');
  const tick = timed ? duration : value => value.toLocaleString('en', {notation: 'compact'});
  const values = point => series.map(([label, field]) => label + ' ' + (timed ? duration : figure)(point[field]));

  const grid = [0, limit / 2, limit].flatMap(value => [
    shape('line', {x1: LEFT, x2: width, y1: y(value), y2: y(value)}),
    shape('text', {x: LEFT - 6, y: y(value) + 4, 'text-anchor': 'end'}, tick(value)),
  ]);
  const lines = series.flatMap(([, field, tone]) => {
    const path = points.map(point => x(point) + ',' + y(point[field])).join(' ');
    return [shape('polygon', {class: tone, points: `${LEFT},${BOTTOM} ${path} ${width},${BOTTOM}`}), shape('polyline', {class: tone, points: path})];
  });
  const tooltips = points.map(point => shape('rect', {x: x(point) - step / 2, y: TOP, width: step, height: BOTTOM - TOP},
    shape('title', {}, [clock(point.at), ...values(point)].join('\n'))));
  return [
    make('figcaption', {}, ...values(last).map((text, i) => make('span', {className: series[i][2]}, text))),
    shape('svg', {role: 'img', 'aria-label': 'History since ' + clock(first.at)}, ...grid, ...lines, ...tooltips,
      shape('text', {x: LEFT, y: TIME_LABELS}, clock(first.at)),
      shape('text', {x: width, y: TIME_LABELS, 'text-anchor': 'end'}, clock(last.at) + ' UTC')),
  ];
}

export function drawChart(id, series, points) {
  byId(id).replaceChildren(
    ...points.length > 1 ? chart(series, points, byId(id).clientWidth) : [make('p', {className: 'note'}, 'Collecting samples…')]);
}

let shown = [];

export function showHistory(points) {
  shown = points;
  if (byId('overview-view').hidden) { // a hidden chart has no width
    return;
  }
  Object.entries(CHARTS).forEach(([id, series]) => drawChart(id, series, points));
}

addEventListener('resize', () => showHistory(shown));
document.addEventListener('navigated', () => showHistory(shown));
