// All consumer groups, the worst first.
import { html, nothing } from './lit-html.js';
import { groupAddress } from './addresses.js';
import { get, now } from './api.js';
import { spark } from './chart.js';
import { count, span } from './figures.js';
import { groupLabel, withMemberLabel } from './mqtt.js';
import { ROWS, filterField, head, mark, matches, missingBanner, notKnownYet, nothingHere, redraw, shownName } from './parts.js';
import { t } from './texts.js';

let filter = '';
let shown = ROWS;

export const groups = { read: () => get('groups?limit=10000'), title: () => t.places.groups, view };

/** Kinds of a diagnosis that pass by themselves. */
const FINE = new Set(['CATCHING_UP', 'REDELIVERING', 'IDLE', 'KEEPS_UP']);

function view({ groups: rows, total, missing, ageMillis }) {
  if (total === 0 && ageMillis < 0) {
    return notKnownYet();
  }
  const troubled = rows.filter(row => !FINE.has(row.diagnosis.kind)).length;
  const found = rows.filter(row => matches(`${row.group} ${groupLabel(row.group)} ${row.station} ${shownName(row.station)}`, filter));
  const isPartial = missing.length > 0;
  return html`${head(total === 0 && isPartial ? t.places.groups : t.groups.title(total), troubled ? t.groups.trouble(troubled) : total === 0 || isPartial ? '' : t.groups.allWell)}
    ${missingBanner(missing)}
    ${total === 0 ? nothing : filterField(t.groups.filter, filter, text => { filter = text; shown = ROWS; redraw(); })}
    ${found.length === 0 ? (total === 0 ? nothing : nothingHere(t.groups.none, '')) : html`<div class="card"><table class="groups">
      <thead><tr><th>${t.columns.group}</th><th>${t.columns.state}</th><th class="num">${t.columns.waiting}</th>
        <th class="num wide">${t.columns.behind}</th><th class="num wide">${t.columns.members}</th><th class="wide">${t.columns.recent}</th></tr></thead>
      <tbody>${found.slice(0, shown).map(row => html`<tr><th scope="row"><a href=${groupAddress(row.station, row.group)}>${groupLabel(row.group)}</a>
          <span class="muted small">${shownName(row.station)}</span></th>
        <td class="wrap">${FINE.has(row.diagnosis.kind) ? nothing : mark('warn')}${t.diagnosis(withMemberLabel(row.diagnosis), now())}</td>
        <td class="num">${row.partial ? '≥\u00a0' : ''}${count(row.lag)}</td><td class="num wide">${row.oldestMillis ? span(now() - row.oldestMillis) : '–'}</td>
        <td class="num wide">${count(row.members)}</td><td class="wide">${spark(row.recent, row.lag ? 'g1' : 'idle')}</td></tr>`)}</tbody></table></div>
      ${found.length > shown ? html`<button class="btn" @click=${() => { shown += 5 * ROWS; redraw(); }}>${t.more(found.length - shown)}</button>` : nothing}`}`;
}
