// Lines over time, as SVG.
import { html, nothing, svg } from './lit-html.js';
import { clock, count, minute, span } from './figures.js';
import { t } from './texts.js';

/** A path through the known values; a gap is a gap. */
export function path(values, width, height, max, left = 0, top = 0) {
  let drawing = false;
  return values.map((value, at) => {
    if (value === null) {
      drawing = false;
      return '';
    }
    const x = left + (at * width) / Math.max(1, values.length - 1);
    const y = top + height - (value / max) * height;
    const step = `${drawing ? 'L' : 'M'}${x.toFixed(1)} ${y.toFixed(1)}`;
    drawing = true;
    return step;
  }).join('');
}

const highest = values => values.reduce((most, value) => Math.max(most, value ?? 0), 0);

/** A small line without axes. Ten of anything at least fill it, so that noise around nothing looks like nothing. */
export const spark = (values, tone, label = '') => html`
  <svg class="spark ${tone}" viewBox="0 0 220 34" preserveAspectRatio="none" role=${label ? 'img' : 'presentation'}
    aria-label=${label || nothing}><path d=${path(values, 220, 30, Math.max(10, highest(values) * 1.05), 0, 2)}/></svg>`;

const LEFT = 72;
const TOP = 20;
const HEIGHT = 120;
/** Spans below this are labelled with seconds. */
const SHORT_MILLIS = 5 * 60_000;

/** Next round number above: 1, 2 or 5 with zeros. */
function ceiling(value) {
  const power = 10 ** Math.floor(Math.log10(Math.max(value, 1)));
  return [1, 2, 5, 10].map(step => step * power).find(step => step >= value);
}

/** The highest of so many values that a line has as many points as the chart is wide. */
export function thin(values, points) {
  const step = Math.ceil(values.length / points);
  return step < 2 ? values : Array.from({ length: Math.ceil(values.length / step) }, (_, at) =>
    values.slice(at * step, (at + 1) * step).reduce((most, value) => (value === null ? most : Math.max(most ?? 0, value)), null));
}

/**
 * @param lines `{name, tone, values}`, each from old to new
 * @param ticks `{at, text}` of what happened; the newest few are named
 * @param width in pixels
 * @param label what it shows, in words
 */
function chart(lines, { from, to, ticks = [], width, label }) {
  const inner = width - LEFT - 12;
  const top = ceiling(Math.max(10, ...lines.map(line => highest(line.values))));
  const x = at => LEFT + (inner * (at - from)) / Math.max(1, to - from);
  return html`<svg class="chart" width=${width} height="172" role="img" aria-label=${label}>
    ${[top, top / 2, 0].map((value, row) => svg`<path class="grid" d="M${LEFT} ${TOP + (row * HEIGHT) / 2}h${inner}"/>
      <text class="mono" x=${LEFT - 8} y=${TOP + 4 + (row * HEIGHT) / 2} text-anchor="end">${count(value)}</text>`)}
    ${lines.map(line => svg`<path class="line ${line.tone}" d=${path(thin(line.values, inner), inner, HEIGHT, top, LEFT, TOP)}/>`)}
    ${ticks.filter(tick => tick.at >= from && tick.at <= to).slice(-3).map((tick, row) => svg`
      <path class="tick" d="M${x(tick.at)} ${TOP}v${HEIGHT}"/>
      <text class="said" x=${x(tick.at) + (x(tick.at) > width / 2 ? -6 : 6)} y=${TOP + 12 + row * 14}
        text-anchor=${x(tick.at) > width / 2 ? 'end' : 'start'}>${tick.text}</text>`)}
    ${[0, 1, 2, 3].map(part => svg`<text class="mono" x=${LEFT + (inner * part) / 3} y=${TOP + HEIGHT + 22}
      text-anchor=${['start', 'middle', 'middle', 'end'][part]}>${(to - from < SHORT_MILLIS ? clock : minute)(from + ((to - from) * part) / 3)}</text>`)}
  </svg>`;
}

const MARKED_EVENTS = new Set(['leader', 'quorum-lost', 'quorum-back']);

const lag = ({ undelivered, ackPending }) =>
  undelivered.map((value, at) => (value === null || ackPending[at] === null ? null : value + ackPending[at]));

/**
 * The lag of some groups of a station, with its changes of leader.
 *
 * @param groups `{name, tone}`
 */
export function lagChart(history, groups, width, label) {
  const lines = groups.map(group => ({ ...group, values: Object.hasOwn(history.groups, group.name) ? lag(history.groups[group.name]) : [] }));
  const from = history.endMillis - (Math.max(1, ...lines.map(line => line.values.length)) - 1) * history.stepMillis;
  const ticks = history.events.filter(event => MARKED_EVENTS.has(event.kind)).map(event => ({
    at: event.atMillis,
    text: t.station.happened[event.kind] + (event.durationMillis ? `, ${span(event.durationMillis)}` : ''),
  }));
  return chart(lines, { from, to: history.endMillis, ticks, width, label });
}
