// The problems that need attention, as the gateway lists them.
import { html, nothing } from './lit-html.js';
import { groupAddress, stationAddress } from './addresses.js';
import { ROOT, now, part, post } from './api.js';
import { attempt, mark, shownName, tell } from './parts.js';
import { t } from './texts.js';

/**
 * @typedef {object} Item
 * @property {string} kind
 * @property {string} severity
 * @property {string} text
 * @property {string} station
 * @property {string} group
 * @property {string[]} stations
 * @property {boolean} dismissible
 * @property {{vhost: string, name: string} | null} [exchange]
 * @typedef {{items: Item[], more: Record<string, number>, unchecked: string[]}} Attention
 */

/** @param {Attention} attention */
export const problemCount = ({ items, more }) => Object.values(more).reduce((sum, number) => sum + number, items.length);

/** @param {Attention} attention */
export function attentionList({ items, more, unchecked }) {
  const isLastOfKind = (/** @type {number} */ index) => items[index + 1]?.kind !== items[index].kind;
  return items.length === 0 && unchecked.length === 0 ? nothing : html`<ul class="card wants">
    ${items.map((item, index) => html`${itemRow(item)}${isLastOfKind(index) && more[item.kind] ? moreRow(item, more[item.kind]) : nothing}`)}
    ${unchecked.length === 0 ? nothing : row('warning', ['', t.attention.unchecked(unchecked)], '')}
  </ul>`;
}

/** @param {Item} item */
function itemRow(item) {
  const named = { ...item, station: shownName(item.station), stations: item.stations.map(shownName) };
  const dismiss = async () => {
    await post('attention/dismiss', { kind: item.kind, station: item.station, vhost: item.exchange?.vhost, exchange: item.exchange?.name });
    tell(t.attention.dismissed);
  };
  return row(item.severity, t.attention.item(named, now()) ?? [item.text, ''], address(item), item.dismissible ? dismiss : null);
}

/**
 * @param {Item} last the last listed item of its kind
 * @param {number} number
 */
function moreRow(last, number) {
  const list = last.group ? 'groups' : last.kind === 'dead-letters' ? 'dead-letters' : 'stations';
  return row(last.severity, ['', t.attention.more(number)], last.exchange ? '' : `${ROOT}/${list}`);
}

/**
 * The page with the problem's cause, or `''` if only the console has one.
 *
 * @param {Item} item
 */
function address({ kind, station, group }) {
  if (group) {
    return groupAddress(station, group);
  }
  if (kind === 'dead-letters') {
    return `${ROOT}/dead-letters?station=${part(station)}`;
  }
  return station ? stationAddress(station) : kind === 'single-replica' ? `${ROOT}/cluster` : '';
}

/**
 * @param {string} severity
 * @param {string[]} texts the problem and its evidence
 * @param {string} href
 * @param {(() => Promise<void>) | null} dismiss
 */
const row = (severity, [what, why], href, dismiss = null) => html`
  <li>${severity === 'critical' ? mark('bad') : severity === 'info' ? mark('ok', 'quiet') : mark('warn')}
    <span><b>${what}</b> <span class="muted">${why}</span></span>
    ${dismiss ? html`<button class="link" aria-label="${t.attention.dismiss}: ${what}" @click=${attempt(dismiss)}>${t.attention.dismiss}</button>` : nothing}
    ${href ? html`<a href=${href} aria-label="${t.look}: ${what || why}">${t.look}</a>` : nothing}</li>`;
