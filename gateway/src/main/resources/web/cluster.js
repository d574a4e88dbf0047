// The nodes, what one more failure would stop, and what happened.
import { html, nothing } from './lit-html.js';
import { get, manages, post } from './api.js';
import { bytes, count, day, rate, time } from './figures.js';
import { attempt, head, mark, shownName, tell, withLabels } from './parts.js';
import { t, trouble } from './texts.js';

export const cluster = { read: () => get('cluster'), title: () => t.places.cluster, view };

const TONES = { healthy: 'ok', degraded: 'warn', starting: 'warn', restarting: 'warn', unknown: 'warn' };
const EVENTS = 30;
const NAMED = 3;

export const isUp = node => node.state === 'healthy' || node.state === 'degraded';

const stateOf = node => html`<span class="state ${TONES[node.state] ?? 'bad'}">${mark(TONES[node.state] ?? 'bad')}${t.cluster.states[node.state] ?? node.state}</span>`;
const core = node => (node.cpuPercent === null ? null : t.cluster.core((node.cpuPercent / 100).toFixed(2)));

/** The progress of the snapshots that a node installs, if it does. */
function snapshot({ state, health }) {
  const sum = field => health.replicas.reduce((total, replica) => total + replica[field], 0);
  const total = state === 'degraded' && health ? sum('snapshotBytesTotal') : 0;
  return total === 0 ? null : html`<label class="repair"><progress max=${total} value=${sum('snapshotBytes')}></progress>
    ${t.cluster.snapshot(bytes(sum('snapshotBytes')), bytes(total))}</label>`;
}

/** The last figures while the gateway does not respond: nobody knows how the cluster is now. */
export function outdated(figures) {
  const unknown = one => ({ ...one, state: 'unknown', reason: '' });
  return figures?.nodes && figures.state
    ? { ...figures, state: 'unknown', trouble: null, sentence: '', nodes: figures.nodes.map(unknown), services: figures.services?.map(unknown) }
    : figures;
}

/** The headline of a cluster that is not healthy. */
export function headline({ state, nodes }) {
  // A node that does not respond may still be running.
  const degraded = nodes.some(node => node.state === 'unknown' || node.state === 'unreachable') ? 'responding' : 'degraded';
  return t.overview[state === 'down' || state === 'unknown' ? state : degraded](nodes.filter(isUp).length, nodes.length);
}

/** A node as a stop on a line. */
export const nodeLine = node => html`<span class="node ${TONES[node.state] ?? 'bad'}"><b>${t.cluster.node(node.id)}</b>
  <span class="muted small">${snapshot(node) ?? (node.reason || [core(node), node.memoryBytes === null ? null : bytes(node.memoryBytes)].filter(Boolean).join(' · '))}</span>
  ${stateOf(node)}</span>`;

/** What stops when one more node fails: stations that have just a quorum of in-sync replicas, or one replica. */
function next({ nodes, partitions }) {
  if (nodes.length === 1) {
    return t.cluster.next.alone;
  }
  const edge = partitions.filter(({ members }) => {
    const up = members.filter(member => member.replica === 'in-sync').length;
    return members.length > 0 && 2 * (up - 1) <= members.length;
  });
  const names = [...new Set(edge.map(one => shownName(one.station)))];
  const shown = names.slice(0, NAMED).join(', ') + (names.length > NAMED ? ` +${names.length - NAMED}` : '');
  return partitions.length === 0 ? t.cluster.next.nothing : names.length === 0 ? t.cluster.next.all : t.cluster.next.some(shown);
}

const ports = list => html`<td class="mono ports">${list.join(' ') || '–'}</td>`;
const portsOf = node => [node.client, node.websocket, ...Object.values(node.protocols ?? {}), node.monitor]
  .filter(Boolean).map(address => address.split(':').at(-1));

const start = node => attempt(async () => {
  await post(`nodes/${node.id}/start`);
  tell(t.cluster.started(node.id));
});

function view(figures) {
  const { nodes, services, events, state } = figures;
  const up = nodes.filter(isUp).length;
  return html`${state === 'healthy' ? head(t.cluster.title(up, nodes.length), next(figures)) : head(headline(figures), trouble(figures))}
    <div class="card scroll" tabindex="0" role="group" aria-label=${t.places.cluster}><table class="roomy">
      <thead><tr><th>${t.columns.node}</th><th>${t.columns.health}</th><th>${t.columns.ports}</th>
        <th class="num wide">${t.columns.cpu}</th><th class="num">${t.columns.memory}</th>
        <th class="num wide">${t.columns.disk}</th><th class="num wide">${t.columns.connections}</th><th class="num wide">${t.columns.in}</th>
        <th class="num wide">${t.columns.leads}</th></tr></thead>
      <tbody>${nodes.map(node => html`<tr><th scope="row">${t.cluster.node(node.id)}</th>
        <td>${stateOf(node)}${node.reason ? html` <span class="muted small">${node.reason}</span>` : nothing}
          <span class="muted small">${snapshot(node) ?? nothing}</span>
          ${manages() && ['stopped', 'killed', 'crashed'].includes(node.state)
            ? html` <button class="btn" @click=${start(node)}>${t.cluster.start(node.id)}</button>` : nothing}</td>
        ${ports(portsOf(node))}<td class="num wide">${core(node) ?? '–'}</td><td class="num">${bytes(node.memoryBytes)}</td>
        <td class="num wide">${bytes(node.diskFreeBytes)}</td><td class="num wide">${count(node.connections)}</td>
        <td class="num wide">${rate(node.inPerSecond)}</td><td class="num wide">${isUp(node) ? t.cluster.leads(node.leads, node.holds) : '–'}</td></tr>`)}
      ${services.map(service => html`<tr><th scope="row">${t.cluster.services[service.name] ?? service.name}</th>
        <td>${stateOf(service)}</td>${ports(service.ports)}<td class="wide"></td><td></td><td class="wide" colspan="4"></td></tr>`)}</tbody></table></div>
    <section class="card"><h2>${t.cluster.events}</h2>${events.length === 0 ? html`<p class="pad muted">${t.cluster.noEvents}</p>`
      : html`<ul class="events">${events.slice(0, EVENTS).map(event => html`<li><time class="mono muted" datetime=${new Date(event.atMillis).toISOString()}
        title=${day(event.atMillis)}>${time(event.atMillis)}</time><span>${withLabels(t.event?.(event, figures.partitions) ?? event.text)}</span></li>`)}</ul>`}</section>`;
}
