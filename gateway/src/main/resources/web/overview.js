// How things are, what wants a look, and the figures that say so.
import { html, nothing } from './lit-html.js';
import { ROOT, get, now, part, writesSome } from './api.js';
import { spark } from './chart.js';
import { headline, nodeLine } from './cluster.js';
import { count, rate } from './figures.js';
import { attempt, head, mark, nothingHere, shownName } from './parts.js';
import { createStation } from './stations.js';
import { t, trouble } from './texts.js';

const CAUSE_MILLIS = 10_000;
let cause = { total: 0, at: 0, worst: null };

/** The cause that most dead letters have: asked for when their number changed, and not more often than needed. */
async function worstCause(total) {
  if (total !== cause.total && Date.now() - cause.at > CAUSE_MILLIS) {
    const causes = total ? (await get('deadletters?limit=1&causeIds=0')).causes : [];
    cause = { total, at: Date.now(), worst: causes.toSorted((one, other) => other.count - one.count)[0] ?? null };
  }
  return total ? cause.worst : null;
}

export const overview = {
  async read() {
    const view = await get('overview');
    return { ...view, worst: await worstCause(view.totals.deadLetters ?? 0) };
  },
  title: () => t.places.overview,
  view,
};

function view(figures) {
  const { groups, inTrouble, totals, worst, busiest, recent } = figures;
  const looks = inTrouble + (totals.deadLetters ? 1 : 0);
  const isComplete = totals.lag !== null && totals.deadLetters !== null;
  // The rates omit stations that did not respond.
  const total = value => `${totals.lag === null && value !== null ? '≥\u00a0' : ''}${rate(value)}`;
  const say = figures.state === 'healthy' ? (looks ? t.overview.looks(looks) : isComplete ? t.overview.nothing : t.overview.incomplete) : trouble(figures);
  return html`${head(figures.state === 'healthy' ? t.overview.healthy(figures.nodes.length) : headline(figures), say)}
    ${looks === 0 ? nothing : html`<ul class="card wants">
      ${groups.map(row => want('warn', t.want(row, now()), `/groups/${part(row.station)}/${part(row.group)}`))}
      ${inTrouble > groups.length ? want('warn', [t.overview.moreGroups(inTrouble - groups.length), ''], '/groups') : nothing}
      ${totals.deadLetters ? want('bad', [t.overview.letters(totals.deadLetters),
        worst ? t.overview.lettersOf(worst.count, totals.deadLetters, worst.cause || t.letters.past(worst.deliveries)) : ''], '/dead-letters') : nothing}
    </ul>`}
    <div class="card figures">
      ${figure(t.overview.in, total(totals.inPerSecond), recent.in, 'accent')}
      ${figure(t.overview.out, total(totals.outPerSecond), recent.out, 'g3')}
      ${figure(t.overview.lag, count(totals.lag), recent.lag, 'g1', '/groups')}
      ${figure(t.overview.dead, count(totals.deadLetters), recent.deadLetters, totals.deadLetters ? 'bad' : 'idle', '/dead-letters')}
    </div>
    <div class="columns">
      ${busiest.length === 0 && figures.state === 'unknown' ? nothing : busiest.length === 0 ? nothingHere(t.overview.empty, t.overview.emptyText,
        writesSome() ? html`<button class="btn main" @click=${attempt(createStation)}>${t.stations.create}</button>` : nothing)
        : html`<div class="card major"><table>
        <thead><tr><th>${t.columns.station}</th><th class="num">${t.columns.in}</th><th class="num">${t.columns.waiting}</th>
          <th class="num">${t.columns.dead}</th><th class="wide">${t.columns.recent}</th></tr></thead>
        <tbody>${busiest.map(row => html`<tr><th scope="row"><a href="${ROOT}/stations/${part(row.name)}">${shownName(row.name)}</a></th>
          <td class="num">${rate(row.inPerSecond)}</td><td class="num">${count(row.maxLag)}</td>
          <td class="num ${row.deadLetters ? 'bad' : 'faint'}">${count(row.deadLetters)}</td>
          <td class="wide">${spark(recent.stations[row.name] ?? [], row.inPerSecond ? 'accent' : 'idle')}</td></tr>`)}</tbody></table></div>`}
      <a class="card minor wide nodes" href="${ROOT}/cluster">${figures.nodes.map(nodeLine)}</a>
    </div>
    <p class="small muted wide">${t.rest} <code>stationmaster</code></p>`;
}

const want = (shape, [what, why], place) => html`
  <li>${mark(shape)}<span><b>${what}</b> <span class="muted">${why}</span></span><a href=${ROOT + place} aria-label="${t.look}: ${what}">${t.look}</a></li>`;

const figure = (name, value, values, tone, place = '') => {
  const inside = html`<b class=${tone === 'bad' ? 'bad' : ''}>${value}</b><span class="muted small">${name}</span>
    ${spark(values, tone, t.overview.line(name, value))}`;
  return place ? html`<a href=${ROOT + place}>${inside}</a>` : html`<div>${inside}</div>`;
};
