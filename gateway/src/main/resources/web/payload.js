// Payloads of messages: bytes that somebody sent. They are shown as text, never as markup.
import { html, nothing } from './lit-html.js';
import { bytes } from './figures.js';
import { t } from './texts.js';

const LINES_MAX = 200;
const HEX_MAX = 256;

const raw = base64 => Uint8Array.from(atob(base64), letter => letter.charCodeAt(0));

/** The text of a payload; null when it is none. */
export function text(base64) {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(raw(base64));
  } catch {
    return null;
  }
}

/** One line of a payload, for a list; of its fields where a schema has read them. */
export function preview(base64, fields) {
  const whole = fields?.json ?? text(base64);
  return whole === null ? t.letters.binary(bytes(raw(base64).length)) : whole.replace(/\s+/g, ' ').trim().match(/^.{0,120}/su)[0];
}

/** Lines `{text, path, kind}` of a JSON value, each value on its own. Sequences in lists are part of a path: `lines[2].amount`. */
function lines(value, path = '', before = '', after = '', depth = 0, out = []) {
  const space = '  '.repeat(depth);
  if (out.length > LINES_MAX) {
    return out;
  }
  const isList = Array.isArray(value);
  if (value !== null && typeof value === 'object' && Object.keys(value).length > 0) {
    out.push({ path, before: space + before, text: isList ? '[' : '{', after: '' });
    const entries = Object.entries(value);
    entries.forEach(([key, item], at) => lines(item, isList ? `${path}[${key}]` : path ? `${path}.${key}` : key,
      isList ? '' : `${JSON.stringify(key)}: `, at < entries.length - 1 ? ',' : '', depth + 1, out));
    out.push({ path: null, before: space, text: isList ? ']' : '}', after });
  } else {
    out.push({ path, before: space + before, text: JSON.stringify(value), after, isValue: true });
  }
  return out;
}

/** Whether numbers are shown as they were sent: JavaScript rounds long ones. */
const isExact = whole => !/\d{16,}/.test(whole);

/**
 * @param marks what is wrong, by path of the field
 * @param fields what a schema has read of it, if any
 */
export function payload(base64, marks = new Map(), fields = null) {
  const whole = fields?.json ?? text(base64);
  if (whole === null) {
    const head = Array.from(raw(base64).slice(0, HEX_MAX), byte => byte.toString(16).padStart(2, '0')).join(' ');
    return html`<p class="pad muted">${t.letters.binary(bytes(raw(base64).length))}</p><pre class="pad mono fold">${head}${raw(base64).length > HEX_MAX ? ` ${t.letters.rest}` : ''}</pre>`;
  }
  let value;
  try {
    value = isExact(whole) ? JSON.parse(whole) : undefined;
  } catch {
    value = undefined;
  }
  if (value === undefined) {
    return html`<pre class="pad mono fold" tabindex="0">${whole}</pre>`;
  }
  const all = lines(value);
  if (all.length > LINES_MAX && marks.size === 0) {
    return html`<pre class="pad mono fold" tabindex="0">${JSON.stringify(value, null, 2)}</pre>`;
  }
  const absent = [...marks].filter(([path]) => !all.some(line => line.path === path));
  return html`<div class="json" tabindex="0" role="group" aria-label=${t.columns.value}>${all.slice(0, LINES_MAX).map(line => html`<div
      class=${line.path !== null && marks.has(line.path) ? 'wrong' : ''}>${line.before}<span class=${line.isValue ? 'value' : ''}>${line.text}</span>${line.after}${
      line.path !== null && marks.has(line.path) ? html`<em>${marks.get(line.path)}</em>` : nothing}</div>`)}
    ${all.length > LINES_MAX ? html`<div class="muted">${t.letters.rest}</div>` : nothing}
    ${absent.map(([path, what]) => html`<div class="wrong">${path}<em>${what}</em></div>`)}</div>`;
}
