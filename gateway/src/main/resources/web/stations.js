// All stations, and a new one.
import { html, nothing } from './lit-html.js';
import { ROOT, get, part, post, writesSome } from './api.js';
import { count, rate } from './figures.js';
import { ROWS, ask, filterField, head, matches, nothingHere, redraw, shownName } from './parts.js';
import { t } from './texts.js';

let filter = '';
let shown = ROWS;

export const stations = {
  async read() {
    const rows = [];
    let after = '';
    do {
      const page = await get(`stations?limit=1000&after=${part(after)}`);
      rows.push(...page.stations);
      after = page.next;
    } while (after);
    return rows;
  },
  title: () => t.places.stations,
  view,
};

const sum = (rows, figure) => rows.reduce((all, row) => all + (row[figure] ?? 0), 0);

function view(rows) {
  const found = rows.filter(row => matches(row.name, filter));
  const create = writesSome() ? html`<button class="btn main" @click=${createStation}>${t.stations.create}</button>` : nothing;
  if (rows.length === 0) {
    return html`${head(t.overview.empty, '')}${nothingHere(t.overview.empty, t.overview.emptyText, create)}`;
  }
  return html`${head(t.stations.title(rows.length), t.stations.say(count(sum(rows, 'messages')), rate(sum(rows, 'inPerSecond'))), create)}
    ${filterField(t.stations.filter, filter, text => { filter = text; shown = ROWS; redraw(); })}
    ${found.length === 0 ? nothingHere(t.stations.none, '') : html`<div class="card"><table>
      <thead><tr><th>${t.columns.station}</th><th class="num wide">${t.columns.messages}</th><th class="num">${t.columns.in}</th>
        <th class="num wide">${t.columns.out}</th><th class="num">${t.columns.waiting}</th><th class="num">${t.columns.dead}</th></tr></thead>
      <tbody>${found.slice(0, shown).map(row => html`<tr><th scope="row"><a href="${ROOT}/stations/${part(row.name)}" title=${row.name}>${shownName(row.name)}</a></th>
        <td class="num wide">${count(row.messages)}</td><td class="num">${rate(row.inPerSecond)}</td>
        <td class="num wide">${rate(row.outPerSecond)}</td><td class="num">${count(row.maxLag ?? 0)}</td>
        <td class="num ${row.deadLetters ? 'bad' : 'faint'}">${count(row.deadLetters)}</td></tr>`)}</tbody></table></div>
      ${found.length > shown ? html`<button class="btn" @click=${() => { shown += 5 * ROWS; redraw(); }}>${t.more(found.length - shown)}</button>` : nothing}`}`;
}

const field = (label, name, attributes = '', hint = '') => html`<label>${label}
  <input name=${name} inputmode=${attributes} placeholder=${hint} autocomplete="off" spellcheck="false"></label>`;

/** Empty fields are left to the gateway, which also says what is wrong with the others. */
export function createStation() {
  ask(t.stations.createTitle, html`${field(t.stations.name, 'name', 'text', t.stations.nameHint)}
    ${field(t.stations.hours, 'hours', 'numeric', t.stations.usual)}
    <div class="pair">${field(t.stations.partitions, 'partitions', 'numeric', t.stations.usual)}
      ${field(t.stations.copies, 'replicas', 'numeric', t.stations.usual)}</div>`, t.stations.act, async form => {
    const number = name => (form.get(name).trim() === '' ? null : Number(form.get(name)));
    const hours = number('hours');
    const name = form.get('name').trim();
    await post('stations', {
      name,
      retentionType: hours === null ? null : 'message_age_sec',
      retentionValue: hours === null ? null : Math.round(hours * 3600),
      partitions: number('partitions'),
      replicas: number('replicas'),
    });
    return t.stations.made(name);
  });
}
