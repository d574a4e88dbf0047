// All stations, and a new one.
import { html, nothing } from './lit-html.js';
import { ROOT, get, part, post, writesSome } from './api.js';
import { count, rate } from './figures.js';
import { ROWS, ask, attempt, filterField, head, matches, missingBanner, notKnownYet, nothingHere, redraw, shownName } from './parts.js';
import { t } from './texts.js';

let filter = '';
let shown = ROWS;

export const stations = {
  async read() {
    const rows = [];
    let page = { next: '' };
    do {
      page = await get(`stations?limit=1000&after=${part(page.next)}`);
      rows.push(...page.stations);
    } while (page.next);
    return { ...page, rows };
  },
  title: () => t.places.stations,
  view,
};

/** A lower bound if the figure is unknown for some rows, and a dash if it is unknown for all. */
function sum(rows, figure, format) {
  const known = rows.map(row => row[figure]).filter(value => value !== null);
  return known.length === 0 ? format(null)
    : `${known.length < rows.length ? '≥\u00a0' : ''}${format(known.reduce((all, value) => all + value, 0))}`;
}

function view({ rows, missing, ageMillis }) {
  if (rows.length === 0 && ageMillis < 0) {
    return notKnownYet();
  }
  const found = rows.filter(row => matches(`${row.name} ${shownName(row.name)}`, filter));
  const create = writesSome() ? html`<button class="btn main" @click=${attempt(createStation)}>${t.stations.create}</button>` : nothing;
  if (rows.length === 0) {
    return html`${head(t.overview.empty, '')}${nothingHere(t.overview.empty, t.overview.emptyText, create)}`;
  }
  return html`${head(t.stations.title(rows.length), t.stations.say(sum(rows, 'messages', count), sum(rows, 'inPerSecond', rate)), create)}
    ${missingBanner(missing)}
    ${filterField(t.stations.filter, filter, text => { filter = text; shown = ROWS; redraw(); })}
    ${found.length === 0 ? nothingHere(t.stations.none, '') : html`<div class="card"><table>
      <thead><tr><th>${t.columns.station}</th><th class="num wide">${t.columns.messages}</th><th class="num">${t.columns.in}</th>
        <th class="num wide">${t.columns.out}</th><th class="num">${t.columns.waiting}</th><th class="num">${t.columns.dead}</th></tr></thead>
      <tbody>${found.slice(0, shown).map(row => html`<tr><th scope="row"><a href="${ROOT}/stations/${part(row.name)}" title=${row.name}>${shownName(row.name)}</a></th>
        <td class="num wide">${count(row.messages)}</td><td class="num">${rate(row.inPerSecond)}</td>
        <td class="num wide">${rate(row.outPerSecond)}</td><td class="num">${count(row.maxLag)}</td>
        <td class="num ${row.deadLetters ? 'bad' : 'faint'}">${count(row.deadLetters)}</td></tr>`)}</tbody></table></div>
      ${found.length > shown ? html`<button class="btn" @click=${() => { shown += 5 * ROWS; redraw(); }}>${t.more(found.length - shown)}</button>` : nothing}`}`;
}

const field = (label, name, attributes = '', hint = '') => html`<label>${label}
  <input name=${name} inputmode=${attributes} placeholder=${hint} autocomplete="off" spellcheck="false"></label>`;

/** Other empty fields are left to the gateway, which also validates the rest. Replicas default as in the console. */
export async function createStation() {
  const replicas = (await get('overview')).nodes.length >= 3 ? 3 : 1;
  ask(t.stations.createTitle, html`${field(t.stations.name, 'name', 'text', t.stations.nameHint)}
    ${field(t.stations.hours, 'hours', 'numeric', t.stations.usual)}
    <div class="pair">${field(t.stations.partitions, 'partitions', 'numeric', t.stations.usual)}
      ${field(t.stations.copies, 'replicas', 'numeric', replicas)}</div>`, t.stations.act, async form => {
    const number = name => (form.get(name).trim() === '' ? null : Number(form.get(name)));
    const hours = number('hours');
    const name = form.get('name').trim();
    await post('stations', {
      name,
      retentionType: hours === null ? null : 'message_age_sec',
      retentionValue: hours === null ? null : Math.round(hours * 3600),
      partitions: number('partitions'),
      replicas: number('replicas') ?? replicas,
    });
    return t.stations.made(name);
  });
}
