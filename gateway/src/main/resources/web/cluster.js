// The nodes, what one more failure would stop, and what happened.
import { html, nothing } from './lit-html.js';
import { get, manages, post } from './api.js';
import { bytes, count, day, rate, time } from './figures.js';
import { attempt, head, mark, tell } from './parts.js';
import { t, trouble } from './texts.js';

export const cluster = { read: () => get('cluster'), title: () => t.places.cluster, view };

const TONES = { healthy: 'ok', degraded: 'warn', starting: 'warn', restarting: 'warn' };
const EVENTS = 30;
const NAMED = 3;

export const isUp = node => node.state === 'healthy' || node.state === 'degraded';

const stateOf = node => html`<span class="state ${TONES[node.state] ?? 'bad'}">${mark(TONES[node.state] ?? 'bad')}${t.cluster.states[node.state] ?? node.state}</span>`;
const core = node => (node.cpuPercent === null ? null : t.cluster.core((node.cpuPercent / 100).toFixed(2)));

/** A node as a stop on a line. */
export const nodeLine = node => html`<span class="node ${TONES[node.state] ?? 'bad'}"><b>${t.cluster.node(node.id)}</b>
  <span class="muted small">${[core(node), node.memoryBytes === null ? null : bytes(node.memoryBytes)].filter(Boolean).join(' · ') || node.reason}</span>
  ${stateOf(node)}</span>`;

/** What stops when one more node fails: stations that have just a majority of their copies, or one copy. */
function next({ nodes, partitions }) {
  if (nodes.length === 1) {
    return t.cluster.next.alone;
  }
  const edge = partitions.filter(({ members }) => {
    const up = members.filter(member => member.state !== 'down').length;
    return members.length > 0 && 2 * (up - 1) <= members.length;
  });
  const names = [...new Set(edge.map(one => one.station))];
  const shown = names.slice(0, NAMED).join(', ') + (names.length > NAMED ? ` +${names.length - NAMED}` : '');
  return partitions.length === 0 ? t.cluster.next.nothing : names.length === 0 ? t.cluster.next.all : t.cluster.next.some(shown);
}

const start = node => attempt(async () => {
  await post(`nodes/${node.id}/start`);
  tell(t.cluster.started(node.id));
});

function view(figures) {
  const { nodes, services, events, state } = figures;
  const up = nodes.filter(isUp).length;
  return html`${head(state === 'down' ? t.overview.down : t.cluster.title(up, nodes.length), state === 'healthy' ? next(figures) : trouble(figures))}
    <div class="card scroll"><table class="roomy">
      <thead><tr><th>${t.columns.node}</th><th>${t.columns.health}</th><th class="num">${t.columns.cpu}</th><th class="num">${t.columns.memory}</th>
        <th class="num wide">${t.columns.disk}</th><th class="num wide">${t.columns.connections}</th><th class="num wide">${t.columns.in}</th>
        <th class="num wide">${t.columns.leads}</th></tr></thead>
      <tbody>${nodes.map(node => html`<tr><th scope="row">${t.cluster.node(node.id)}</th>
        <td>${stateOf(node)}${node.reason ? html` <span class="muted small">${node.reason}</span>` : nothing}
          ${manages() && ['stopped', 'killed', 'crashed'].includes(node.state)
            ? html` <button class="btn" @click=${start(node)}>${t.cluster.start(node.id)}</button>` : nothing}</td>
        <td class="num">${core(node) ?? '–'}</td><td class="num">${bytes(node.memoryBytes)}</td>
        <td class="num wide">${bytes(node.diskFreeBytes)}</td><td class="num wide">${count(node.connections)}</td>
        <td class="num wide">${rate(node.inPerSecond)}</td><td class="num wide">${t.cluster.leads(node.leads, node.holds)}</td></tr>`)}
      ${services.map(service => html`<tr><th scope="row">${t.cluster.services[service.name] ?? service.name}</th>
        <td>${stateOf(service)}</td><td colspan="2" class="num muted">${service.ports.join(' ')}</td><td class="wide" colspan="4"></td></tr>`)}</tbody></table></div>
    <section class="card"><h2>${t.cluster.events}</h2>${events.length === 0 ? html`<p class="pad muted">${t.cluster.noEvents}</p>`
      : html`<ul class="events">${events.slice(0, EVENTS).map(event => html`<li><time class="mono muted" datetime=${new Date(event.atMillis).toISOString()}
        title=${day(event.atMillis)}>${time(event.atMillis)}</time><span>${t.event?.(event) ?? event.text}</span></li>`)}</ul>`}</section>`;
}
