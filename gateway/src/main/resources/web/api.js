// The session with the gateway, and every call to it.
//
// The login's token lives in this module alone, in memory, and goes with each call as a header: a page of another site
// could make a browser send our cookie, but not this. The cookie only gets a new token.

/** The gateway refused a call; the message is for people. */
export class Refused extends Error {
  constructor(status, answer) {
    super(typeof answer?.message === 'string' ? answer.message : `HTTP ${status}`);
    this.status = status;
    this.code = answer?.code ?? '';
  }
}

/** Nobody is signed in, or not any more. */
export class SignedOut extends Error {}

/** The gateway does not answer. */
export class Unreachable extends Error {}

const PATIENCE_MILLIS = 10_000;
/** The path under which a reverse proxy serves the dashboard, or ''. This module is loaded from ROOT/web/VERSION/. */
export const ROOT = new URL('../..', import.meta.url).pathname.slice(0, -1);
let session = null;
let renewal = null;
let aheadMillis = 0;

export const user = () => session?.username ?? '';

/** The time of the gateway, since 1970: the browser's clock may be wrong. */
export const now = () => Date.now() + aheadMillis;

async function send(method, path, body, signal = AbortSignal.timeout(PATIENCE_MILLIS), headers = {}) {
  let answer;
  try {
    answer = await fetch(ROOT + path, {
      method,
      signal,
      cache: 'no-store',
      headers: {
        ...headers,
        ...(session && { Authorization: `Bearer ${session.jwt}` }),
        ...(body !== undefined && { 'Content-Type': 'application/json' }),
      },
      body: body === undefined ? undefined : JSON.stringify(body),
    });
  } catch (e) {
    throw new Unreachable(String(e), { cause: e });
  }
  const date = Date.parse(answer.headers.get('Date'));
  // The header has whole seconds: a difference below two says nothing.
  aheadMillis = Math.abs(date - Date.now()) > 2000 ? date - Date.now() : 0;
  return answer;
}

async function result(answer) {
  let json;
  try {
    json = await answer.json();
  } catch (e) {
    // Something between us and the gateway speaks in its place.
    throw new Unreachable(`HTTP ${answer.status}`, { cause: e });
  }
  if (!answer.ok) {
    throw new Refused(answer.status, json);
  }
  return json;
}

/** @throws Refused 401 for a wrong name or password, 429 after several of them */
export async function signIn(username, password) {
  session = null;
  session = await result(await send('POST', '/api/usermgmt/login', { username, password }));
}

/** Goes on with the session that the browser has a cookie of. Calls that come at once share one renewal. */
export function resume() {
  renewal ??= (async () => {
    try {
      session = await result(await send('POST', '/api/usermgmt/refreshToken', {}));
    } catch (e) {
      if (e instanceof Refused && e.status === 401) {
        session = null;
        throw new SignedOut();
      }
      throw e;
    } finally {
      renewal = null;
    }
  })();
  return renewal;
}

export async function signOut() {
  await send('POST', '/api/console/logout', {});
  session = null;
}

/** An answer of the gateway to who is signed in, renewing the token when it has run out. */
export async function open(method, path, { body, signal, headers } = {}) {
  if (session === null) {
    await resume();
  }
  const answer = await send(method, path, body, signal, headers);
  if (answer.status !== 401) {
    return answer;
  }
  await resume();
  return send(method, path, body, signal, headers);
}

export const get = async path => result(await open('GET', `/api/console/${path}`));
export const post = async (path, body = {}) => result(await open('POST', `/api/console/${path}`, { body }));
let role = null;

/** Asks what the user may do. It decides what is offered; what is done the gateway decides. */
export async function readRights() {
  role = user() === 'root' ? null : (await get('me')).role;
}

/** @param {string} pattern */
const isTopic = pattern => /[/+#%]|^topic:/.test(pattern);
/**
 * A denied topic closes the stations that can hold it.
 * @param {string} pattern
 * @param {string} station
 */
const closes = (pattern, station) => {
  const first = pattern.replace(/^topic:/, '').split('/')[0].replace('%u', () => user()).toLowerCase();
  return isTopic(pattern) && (station === 'mqtt' || first === station || /[+#]|%c/.test(first));
};
const matches = (patterns, name) => patterns.some(pattern => !isTopic(pattern) && new RegExp(`^${pattern.replaceAll('.', '\\.').replace(/\*+/g, '.*')}$`, 'i').test(name.replace(/^stream:/, '')));
export const manages = () => role === null;
/** @param {string} station */
const deniesWrite = station => matches(role.denyWrite, station) || role.denyWrite.some(pattern => closes(pattern, station));
export const mayWrite = station => manages() || (matches(role.allowWrite, station) && !deniesWrite(station));
/** @param {string} station */
export const mayPublish = station => mayWrite(station)
  || (!station.startsWith('stream:') && matches(role.allowWrite.map(pattern => pattern.replace(/^publish:/, '')), station) && !deniesWrite(station));
export const writesSome = () => manages() || (role.allowWrite.length > 0 && !role.denyWrite.includes('*'));

export const live = async () => result(await send('GET', '/live.json'));

/** A name as part of an address. */
export const part = name => encodeURIComponent(String(name).toWellFormed());
