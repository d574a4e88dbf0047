// The dialog that sends a message to a station or a NATS stream.
import { html } from './lit-html.js';
import { Refused, part, post } from './api.js';
import { ask, shownName } from './parts.js';
import { t } from './texts.js';

/** Parses lines of the form `name: value`. */
function parseHeaders(text) {
  const headers = new Map();
  text.split('\n').forEach((line, index) => {
    if (line.trim() === '') {
      return;
    }
    const colon = line.indexOf(':');
    const name = line.slice(0, Math.max(0, colon)).trim();
    if (name === '' || headers.has(name)) {
      throw new Refused(400, { message: t.send.invalidHeader(index + 1) });
    }
    headers.set(name, line.slice(colon + 1).trim());
  });
  return Object.fromEntries(headers);
}

const input = (label, name) => html`<label>${label}<input name=${name} autocomplete="off" spellcheck="false"></label>`;

const placement = partitions => html`<div class="pair">${input(t.send.key, 'key')}
  <label>${t.send.partition}<select name="partition"><option value="0">${t.send.automatic}</option>
    ${partitions.map(({ partition }) => html`<option>${partition}</option>`)}</select></label></div>`;

export function sendMessage({ settings: { name }, partitions }) {
  const fields = html`<label>${t.station.body}<textarea name="text" rows="5" spellcheck="false"></textarea></label>
    <label>${t.send.headers}<textarea name="headers" rows="2" spellcheck="false" placeholder=${t.send.headersHint}></textarea></label>
    ${name.startsWith('stream:') ? input(t.send.subject, 'subject') : placement(partitions)}
    ${input(t.send.messageId, 'messageId')}`;
  ask(t.station.sendTitle(shownName(name)), fields, t.station.act, async form => {
    const { partition, sequence, duplicate } = await post(`stations/${part(name)}/messages`, {
      text: form.get('text'),
      headers: parseHeaders(form.get('headers')),
      key: form.get('key'),
      partition: Number(form.get('partition')),
      messageId: form.get('messageId').trim(),
      subject: form.get('subject')?.trim(),
    });
    return (duplicate ? t.send.duplicate : t.station.sent)(partition, sequence);
  });
}
