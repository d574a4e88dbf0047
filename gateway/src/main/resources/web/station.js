// One station: its map, its lag over time, its newest messages.
import { html, nothing } from './lit-html.js';
import { ROOT, get, mayWrite, now, part, post } from './api.js';
import { chart } from './chart.js';
import { count, span, time } from './figures.js';
import { stationMap } from './map.js';
import { ask, groupColour, head, mark, shownName } from './parts.js';
import { preview } from './payload.js';
import { t } from './texts.js';

const SECONDS = 900;
const MESSAGES = 5;
const TELLING = new Set(['leader', 'quorum-lost', 'quorum-back']);

export const station = {
  async read({ names: [name] }) {
    const [view, history, { messages }] = await Promise.all([
      get(`stations/${part(name)}?history=1`),
      get(`history/stations/${part(name)}?seconds=${SECONDS}`),
      get(`stations/${part(name)}/messages?limit=${MESSAGES}`),
    ]);
    return { ...view, over: history, messages };
  },
  title: ({ names: [name] }) => shownName(name),
  view,
};

const FINE = new Set(['KEEPS_UP', 'IDLE', 'CATCHING_UP', 'REDELIVERING']);

/** The station in a sentence, and the groups in another. */
function sentences({ settings, groups, partitions }) {
  const name = shownName(settings.name);
  const well = groups.filter(group => FINE.has(group.diagnosis.kind));
  const others = groups.filter(group => !FINE.has(group.diagnosis.kind));
  const worst = Math.max(0, ...well.map(group => (group.lag && group.oldestUnsettledMillis ? now() - group.oldestUnsettledMillis : 0)));
  const isEmpty = partitions.every(partition => !partition.messages);
  return [
    groups.length === 0 || groups.every(group => group.diagnosis.kind === 'NO_MEMBER') ? (isEmpty ? t.station.empty(name) : t.station.unread(name))
      : others.some(group => group.diagnosis.kind !== 'NO_MEMBER') ? t.station.behind(name) : t.station.keepsUp(name),
    [well.length > 0 ? t.station.reads(well.map(group => group.name), worst) : '',
      ...others.map(group => t.station.trouble(group.name, t.diagnosis(group.diagnosis, now())))].filter(Boolean).join(' '),
  ];
}

const send = name => () => ask(t.station.sendTitle(shownName(name)),
  html`<label>${t.station.body}<textarea name="text" rows="8" spellcheck="false"></textarea></label>`, t.station.act, async form => {
    const { partition, sequence } = await post(`stations/${part(name)}/messages`, { text: form.get('text') });
    return t.station.sent(partition, sequence);
  });

const lag = ({ undelivered, ackPending }) =>
  undelivered.map((value, at) => (value === null || ackPending[at] === null ? null : value + ackPending[at]));

function view(figures, place, width) {
  const { settings, groups, over, messages, deadLetters } = figures;
  const [title, say] = sentences(figures);
  const isNarrow = width < 660;
  const lines = groups.map((group, at) => ({ name: group.name, tone: groupColour(at), values: over.groups[group.name] ? lag(over.groups[group.name]) : [], lag: group.lag }));
  const from = over.endMillis - (Math.max(1, ...lines.map(line => line.values.length)) - 1) * over.stepMillis;
  return html`${head(title, say, mayWrite(settings.name) ? html`<button class="btn main" @click=${send(settings.name)}>${t.station.send}</button>` : nothing,
    html`<a class="crumb" href="${ROOT}/stations">${t.places.stations}</a>`)}
    ${deadLetters ? html`<ul class="card wants"><li>${mark('bad')}<span><b>${t.station.deadLetters(deadLetters)}</b></span>
      <a href="${ROOT}/dead-letters?station=${part(settings.name)}">${t.look}</a></li></ul>` : nothing}
    <div class="card">${stationMap(figures, width)}</div>
    <div class="columns">
      <section class="card major"><h2>${t.station.waiting}<span class="right">${lines.map(line => html`<span class=${line.tone}>${line.name} ${count(line.lag)}</span>`)}</span></h2>
        ${lines.length === 0 ? html`<p class="pad muted">${t.station.noGroups}</p>`
          : chart(lines, {
            from,
            to: over.endMillis,
            width: isNarrow ? width : width * 0.66 - 8,
            ticks: over.events.filter(event => TELLING.has(event.kind)).map(event => ({
              at: event.atMillis,
              text: t.station.happened[event.kind] + (event.durationMillis ? `, ${span(event.durationMillis)}` : ''),
            })),
            label: `${t.station.waiting}: ${lines.map(line => `${line.name} ${count(line.lag)}`).join(', ')}`,
          })}</section>
      <section class="card minor"><h2>${t.station.newest}</h2>${messages.length === 0 ? html`<p class="pad muted">${t.station.noMessages}</p>`
        : html`<table class="newest"><colgroup><col><col><col></colgroup><thead class="unseen"><tr><th>${t.columns.stored}</th><th>${t.columns.sequence}</th><th>${t.columns.value}</th></tr></thead>
          <tbody>${messages.map(message => html`<tr><td class="mono muted">${time(message.storedMillis)}</td>
            <td class="mono">${count(message.sequence)}</td><td class="mono">${preview(message.payload, message.fields)}</td></tr>`)}</tbody></table>`}</section>
    </div>`;
}
