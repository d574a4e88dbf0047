// Finds the page of an address, keeps its figures fresh as long as somebody can see them, and draws it.
import { html, nothing, render } from './lit-html.js';
import { readQueueNames } from './amqp.js';
import { pageId } from './addresses.js';
import { ROOT, Refused, SignedOut, Unreachable, get, now, readRights, user } from './api.js';
import { cluster, outdated } from './cluster.js';
import { follow } from './events.js';
import { group } from './group.js';
import { groups } from './groups.js';
import { letters } from './letters.js';
import { message } from './message.js';
import { overview } from './overview.js';
import { readSessionNames } from './mqtt.js';
import { banner, drawnBy, head } from './parts.js';
import { shell, signInPage, strangerView } from './shell.js';
import { station } from './station.js';
import { stations } from './stations.js';
import { t } from './texts.js';

/**
 * A page has `read(place)`, which gets its figures, `view(figures, place, width)`, which shows them and `title(place)`.
 * Addresses are those of the console.
 */
const PAGES = { '': overview, stations, station, message, groups, group, 'dead-letters': letters, cluster };
const IDS = new Map([[overview, 'overview'], [stations, 'stations'], [station, 'stations'], [message, 'stations'], [groups, 'groups'], [group, 'groups'], [letters, 'letters'], [cluster, 'cluster']]);
const CONSOLE_ONLY = new Set(['schemas', 'connect', 'activity', 'users', 'settings']);
const EVERY_MILLIS = 1000;
/** An event often comes with others. */
const EVENT_PAUSE_MILLIS = 100;
const WIDTH_MAX = 1048;

const root = document.getElementById('page');
const door = { live: null, problem: '', isBusy: false };
let place = placeOf(location);
let figures = null;
let refusal = null;
let whole = null;
let readAt = 0;
let isLost = false;
let isOut = false;
let clock;
let turn = 0;
let watching = null;

function placeOf({ pathname, search }) {
  const segments = pathname.slice(ROOT.length).split('/').filter(Boolean).map(decodeURIComponent);
  const id = pageId(segments);
  const names = segments.slice(1);
  return { id, page: Object.hasOwn(PAGES, id) ? PAGES[id] : null, names, query: new URLSearchParams(search) };
}

function draw() {
  if (isOut) {
    document.title = `${t.signIn.title} · Stationmaster`;
    render(signInPage(door, draw, enter), root);
    return;
  }
  if (user() === '' && !isLost) {
    return; // Whether there is a session is not known yet.
  }
  document.title = `${place.page ? place.page.title(place) : t.unknownPage} · Stationmaster`;
  const width = Math.min(WIDTH_MAX, document.documentElement.clientWidth - 32) - 2;
  render(shell({ current: IDS.get(place.page), overview: isLost ? outdated(whole) : whole, lostMillis: isLost ? readAt : null }, inside(width), leave), root);
}

const elsewhere = (title, text) => html`${head(title, text)}<a class="btn main" href="${ROOT}/">${t.toOverview}</a>`;

function inside(width) {
  if (place.page === null) {
    return elsewhere(t.unknownPage, CONSOLE_ONLY.has(place.id) ? t.consoleOnly : t.unknownPageText);
  }
  if (refusal !== null && !isLost) {
    return refusal.status < 500 || figures === null ? elsewhere(refusal.message, '')
      : html`${banner(t.outdated(refusal.message))}<div class="old">${place.page.view(outdated(figures), place, width)}</div>`;
  }
  return figures === null ? (isLost ? nothing : html`<p class="muted loading">${t.loading}</p>`) : place.page.view(isLost ? outdated(figures) : figures, place, width);
}

/** An error that the gateway reports for the page is a result, because the frame is still current. */
async function readPage(asked) {
  try {
    return { read: await asked.page?.read(asked) ?? null, error: null };
  } catch (error) {
    if (error instanceof Refused && (error.status < 500 || error.code !== '')) {
      return { read: null, error };
    }
    throw error;
  }
}

/** Reads the page's figures anew, and again after a while; while the page is hidden nothing is asked for. */
async function refresh() {
  clearTimeout(clock);
  if (document.hidden || isOut) {
    return;
  }
  const own = ++turn;
  const asked = place;
  try {
    // The frame and the page tell of the same moment.
    const [{ read, error }, frame] = await Promise.all([readPage(asked), asked.page === overview ? null : get('overview'), readRights(), readQueueNames(), readSessionNames()]);
    if (own !== turn) {
      return;
    }
    figures = error ? figures : read;
    refusal = error;
    whole = frame ?? read;
    isLost = false;
    readAt = now();
  } catch (e) {
    if (own !== turn) {
      return;
    }
    if (e instanceof SignedOut) {
      leave();
      return;
    }
    if (e instanceof Refused && (e.status < 500 || e.code !== '')) {
      refusal = e;
      whole = outdated(whole);
      isLost = false;
    } else if (e instanceof Refused || e instanceof Unreachable) {
      isLost = true;
    } else {
      reportError(e);
    }
  }
  draw();
  clock = setTimeout(refresh, EVERY_MILLIS);
}

const soon = () => {
  clearTimeout(clock);
  clock = setTimeout(refresh, EVENT_PAUSE_MILLIS);
};

function watch() {
  watching?.abort();
  watching = null;
  if (!document.hidden && !isOut) {
    watching = new AbortController();
    follow(soon, watching.signal);
  }
}

function enter() {
  isOut = false;
  refresh();
  watch();
}

async function leave() {
  isOut = true;
  figures = null;
  whole = null;
  turn++;
  watch();
  draw();
  door.live = await strangerView();
  draw();
}

function show() {
  place = placeOf(location);
  figures = null;
  refusal = null;
  draw();
  refresh().then(() => root.querySelector('h1')?.focus({ preventScroll: true }));
  scrollTo(0, 0);
}

document.addEventListener('click', event => {
  const link = event.target.closest?.('a[href]');
  const isOurs = link && link.origin === location.origin && !link.hash && !link.target;
  if (isOurs && event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey && !event.altKey) {
    event.preventDefault();
    history.pushState(null, '', link.href);
    show();
  }
});
addEventListener('popstate', show);
addEventListener('resize', draw);
document.addEventListener('visibilitychange', () => { refresh(); watch(); });
// A relative URL would be resolved again after each navigation.
const icon = document.querySelector('link[rel=icon]');
icon.setAttribute('href', icon.href);

drawnBy(draw);
draw();
refresh().then(() => user() && watch());
