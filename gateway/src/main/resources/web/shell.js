// The frame around every page, and the way in.
import { html, nothing } from './lit-html.js';
import { ROOT, Refused, live, signIn, signOut, user } from './api.js';
import { count, time } from './figures.js';
import { isUp } from './cluster.js';
import { logo, mark } from './parts.js';
import { t } from './texts.js';

const PLACES = { overview: '/', stations: '/stations', groups: '/groups', letters: '/dead-letters', cluster: '/cluster' };

const places = (current, dead) => Object.entries(PLACES).map(([id, address]) => html`
  <a href=${ROOT + address} class=${id} aria-current=${current === id ? 'page' : nothing}>${t.places[id]}${
    id === 'letters' && dead ? html` <b>${count(dead)}</b>` : nothing}</a>`);

/**
 * @param state `{current, overview, lostMillis}`: the place's id, the last figures of the whole, and of when they are
 *     where the gateway does not answer any more
 */
export function shell({ current, overview, lostMillis }, inside, left) {
  const dead = overview?.totals.deadLetters;
  const nodes = overview?.nodes ?? [];
  const up = nodes.filter(isUp).length;
  return html`<a class="skip" href="#main">${t.skip}</a>
    <header><a class="brand" href="${ROOT}/">${logo}<span>Stationmaster</span></a>
      <nav class="top" aria-label=${t.navigation}>${places(current, dead)}</nav>
      ${nodes.length === 0 ? nothing : html`<a class="health" href="${ROOT}/cluster">${mark(overview.state === 'healthy' ? 'ok' : 'warn')}${
        overview.state === 'unknown' || (overview.state === 'degraded' && up === nodes.length) ? t.cluster.states[overview.state] : t.cluster.header(up, nodes.length)}</a>`}
      <details class="who"><summary aria-label=${t.account(user())}><span>${user()}</span>${mark('down', 'quiet')}</summary>
        <button class="btn" @click=${async () => { await signOut(); left(); }}>${t.signOut}</button></details></header>
    ${lostMillis === null ? nothing : html`<p class="lost" role="alert">${mark('warn')}${lostMillis ? t.lost(time(lostMillis)) : t.lostNow}</p>`}
    <main id="main" tabindex="-1" class=${lostMillis === null ? '' : 'old'}>${inside}</main>
    <nav class="foot" aria-label=${t.navigation}>${places(current, dead)}</nav>`;
}

/** What somebody sees who has not signed in: whether nodes run, and no name of anything. */
export function signInPage(state, redraw, done) {
  async function submit(event) {
    event.preventDefault();
    const form = new FormData(event.target);
    if (!form.get('username') || !form.get('password')) {
      state.problem = t.signIn.missing;
      redraw();
      return;
    }
    state.isBusy = true;
    redraw();
    try {
      await signIn(form.get('username'), form.get('password'));
      state.problem = '';
      done();
    } catch (e) {
      state.problem = e instanceof Refused ? (e.status === 401 ? t.signIn.wrong : e.message) : t.lostNow;
    }
    state.isBusy = false;
    redraw();
  }
  return html`<main id="main" class="door"><form class="card" @submit=${submit}>
    <div class="brand">${logo}<span>Stationmaster</span></div><h1 tabindex="-1">${t.signIn.title}</h1>
    <p class="say">${state.live === null ? '' : state.live.ageMillis < 0 || state.live.nodesUp === 0 ? t.signIn.none : t.signIn.nodes(state.live.nodesUp, state.live.nodes)}</p>
    <label>${t.signIn.user}<input name="username" autocomplete="username" autocapitalize="none" spellcheck="false"></label>
    <label>${t.signIn.password}<input name="password" type="password" autocomplete="current-password"></label>
    <p class="problem" role="alert">${state.problem}</p>
    <button class="btn main" ?disabled=${state.isBusy}>${t.signIn.act}</button></form></main>`;
}

/** How the nodes are, for the sign-in page; null when nobody answers. */
export const strangerView = () => live().catch(() => null);
