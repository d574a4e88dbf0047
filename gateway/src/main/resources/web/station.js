// One station: its map, its lag over time, its newest messages.
import { html, nothing } from './lit-html.js';
import { groupAddress, messageAddress } from './addresses.js';
import { ROOT, Refused, get, mayPublish, now, part } from './api.js';
import { lagChart } from './chart.js';
import { count, time } from './figures.js';
import { stationMap } from './map.js';
import { groupLabel, withMemberLabel } from './mqtt.js';
import { groupColour, head, mark, missingBanner, shownName } from './parts.js';
import { preview } from './payload.js';
import { sendMessage } from './send.js';
import { t } from './texts.js';

const SECONDS = 900;
const MESSAGES = 5;

/** A partition without a leader must not hide the rest of the page. */
async function latestMessages(name) {
  try {
    const { messages, missing } = await get(`stations/${part(name)}/messages?limit=${MESSAGES}&unavailable=skip`);
    return messages.length === 0 && missing?.length > 0 ? null : messages;
  } catch (error) {
    if (error instanceof Refused && error.status >= 500) {
      return null;
    }
    throw error;
  }
}

export const station = {
  async read({ names: [name] }) {
    const [view, history, messages] = await Promise.all([
      get(`stations/${part(name)}?history=1`),
      get(`history/stations/${part(name)}?seconds=${SECONDS}`),
      latestMessages(name),
    ]);
    return { ...view, over: history, messages };
  },
  title: ({ names: [name] }) => shownName(name),
  view,
};

const FINE = new Set(['KEEPS_UP', 'IDLE', 'CATCHING_UP', 'REDELIVERING']);

/** The station in a sentence, and the groups in another. */
function sentences({ settings, groups, partitions, missing }) {
  const name = shownName(settings.name);
  if (missing.length > 0 || partitions.some(partition => partition.messages === null)) {
    return [t.station.incomplete(name), ''];
  }
  // An offline MQTT session is no problem, but it does not read either.
  const well = groups.filter(({ diagnosis }) => FINE.has(diagnosis.kind) && !(diagnosis.kind === 'IDLE' && diagnosis.count !== null));
  const others = groups.filter(group => !FINE.has(group.diagnosis.kind));
  const worst = Math.max(0, ...well.map(group => (group.lag && group.oldestUnsettledMillis ? now() - group.oldestUnsettledMillis : 0)));
  const isEmpty = partitions.every(partition => !partition.messages);
  return [
    groups.every(group => group.diagnosis.kind === 'NO_MEMBER') ? (isEmpty ? t.station.empty(name) : t.station.unread(name))
      : others.some(group => group.diagnosis.kind !== 'NO_MEMBER') ? t.station.behind(name) : t.station.keepsUp(name),
    [well.length > 0 ? t.station.reads(well.map(group => groupLabel(group.name)), worst) : '',
      ...others.map(group => t.station.trouble(groupLabel(group.name), t.diagnosis(withMemberLabel(group.diagnosis), now())))].filter(Boolean).join(' '),
  ];
}

function view(figures, place, width) {
  const { settings, groups, over, messages, deadLetters, missing } = figures;
  const [title, say] = sentences(figures);
  const isNarrow = width < 660;
  const lines = groups.map((group, at) => ({ name: group.name, tone: groupColour(at), lag: `${missing.length > 0 ? '≥\u00a0' : ''}${count(group.lag)}` }));
  return html`${head(title, say, mayPublish(settings.name) ? html`<button class="btn main" @click=${() => sendMessage(figures)}>${t.station.send}</button>` : nothing,
    html`<a class="crumb" href="${ROOT}/stations">${t.places.stations}</a>`)}
    ${missingBanner(missing)}
    ${deadLetters ? html`<ul class="card wants"><li>${mark('bad')}<span><b>${t.station.deadLetters(deadLetters)}</b></span>
      <a href="${ROOT}/dead-letters?station=${part(settings.name)}">${t.look}</a></li></ul>` : nothing}
    ${figures.queue ? html`<p class="muted">${t.station.queue(figures.queue)}</p>` : nothing}
    <div class="card">${stationMap(figures, width)}</div>
    <div class="columns">
      <section class="card major"><h2>${t.station.waiting}<span class="right">${lines.map(line => html`<a class=${line.tone} href=${groupAddress(settings.name, line.name)}>${groupLabel(line.name)} ${line.lag}</a>`)}</span></h2>
        ${lines.length === 0 ? html`<p class="pad muted">${missing.length > 0 ? t.unknown : t.station.noGroups}</p>`
          : lagChart(over, lines, isNarrow ? width : width * 0.66 - 8,
            `${t.station.waiting}: ${lines.map(line => `${groupLabel(line.name)} ${line.lag}`).join(', ')}`)}</section>
      <section class="card minor"><h2>${t.station.newest}</h2>${!messages?.length
        ? html`<p class="pad muted">${messages === null || missing.length > 0 ? t.station.messagesUnavailable : t.station.noMessages}</p>`
        : html`<ul class="newest">${messages.map(message => html`<li><a href=${messageAddress(settings.name, message)}>
          <span class="small">${t.message.title(message.partition, message.sequence)}</span><time class="mono muted">${time(message.storedMillis)}</time>
          <span class="mono preview" title=${preview(message.payload, message.fields)}>${preview(message.payload, message.fields)}</span></a></li>`)}</ul>`}</section>
    </div>`;
}
