// One stored message: its payload, its headers and its state in each consumer group.
import { html, nothing } from './lit-html.js';
import { groupAddress, messageAddress, stationAddress } from './addresses.js';
import { headerRows } from './amqp.js';
import { get, part } from './api.js';
import { bytes, clock, date } from './figures.js';
import { clientLabel, groupLabel } from './mqtt.js';
import { head, shownName } from './parts.js';
import { payload } from './payload.js';
import { t } from './texts.js';

/** Only the delivery states can change, which is not worth reading a large payload every second. */
const LARGE_BYTES = 16_384;
const LARGE_REFRESH_MILLIS = 30_000;
let cached = { path: '', atMillis: 0, stored: null };

async function readMessage(path) {
  const isReusable = cached.path === path && cached.stored.size > LARGE_BYTES && Date.now() - cached.atMillis < LARGE_REFRESH_MILLIS;
  if (!isReusable) {
    cached = { path, atMillis: Date.now(), stored: await get(path) };
  }
  return cached.stored;
}

export const message = {
  async read({ names: [station, , position] }) {
    const [stored, { partitions }] = await Promise.all([
      readMessage(`stations/${part(station)}/messages/${position.replace(':', '/')}`),
      get(`stations/${part(station)}?history=1`),
    ]);
    return { station, stored, range: partitions.find(({ partition }) => partition === stored.partition) };
  },
  title: ({ names: [station, , position] }) => `${shownName(station)} ${position}`,
  view,
};

function neighbor({ station, stored, range }, step, label) {
  const sequence = stored.sequence + step;
  return range?.lastSeq && sequence >= range.firstSeq && sequence <= range.lastSeq
    ? html`<a href=${messageAddress(station, { partition: stored.partition, sequence })}>${label}</a>` : nothing;
}

const definitions = (rows, style) => html`<dl class="facts ${style}">${rows.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;

const section = (title, rows, none, style = '') => html`<section class="card"><h2>${title}</h2>
  ${rows.length === 0 ? html`<p class="pad muted">${none}</p>` : definitions(rows, style)}</section>`;

function view(figures) {
  const { station, stored } = figures;
  const facts = [
    [t.columns.stored, `${date(stored.storedMillis)} ${clock(stored.storedMillis)}`],
    [t.message.size, bytes(stored.size)],
    [t.message.producer, clientLabel(stored.producer)],
    [t.send.subject, stored.subject],
    [t.message.topic, stored.topic],
  ].filter(([, value]) => value);
  const deliveries = stored.delivery.map(({ group, state, disposition }) => {
    const shown = state === 'dead' ? state : disposition ?? state;
    return [html`<a href=${groupAddress(station, group)}>${groupLabel(group)}</a>`, t.message.states[shown] ?? shown];
  });
  return html`${head(t.message.title(stored.partition, stored.sequence), '', nothing,
    html`<a class="crumb" href=${stationAddress(station)}>${shownName(station)}</a>`)}
    <div class="columns">
      <section class="card major"><h2>${t.station.body}<span class="right">${neighbor(figures, -1, t.letters.previous)}${neighbor(figures, 1, t.letters.next)}</span></h2>
        ${stored.payload === '' ? html`<p class="pad muted">${t.message.empty}</p>` : payload(stored.payload, new Map(), stored.fields)}</section>
      <div class="minor">
        <section class="card">${definitions(facts, '')}</section>
        ${section(t.send.headers, headerRows(stored.headers.map(({ name, value }) => [name, value]), stored.amqp), t.message.noHeaders, 'mono')}
        ${deliveries.length === 0 ? nothing : section(t.places.groups, deliveries, '')}
      </div>
    </div>`;
}
