// A station as a piece of a railway: who sends, the partitions with the place of each group, who reads.
import { html, nothing, svg } from './lit-html.js';
import { now } from './api.js';
import { count, rate, span } from './figures.js';
import { clientLabel, groupLabel } from './mqtt.js';
import { cut, groupColour, shownName, via } from './parts.js';
import { t } from './texts.js';

const ENDS_MAX = 5;
const STRIPS_MAX = 6;
const NAME_MAX = 18;

/** Thicker is more, in steps that the eye can tell. */
const thickness = perSecond => 3 + Math.min(4, Math.log10(1 + (perSecond ?? 0)));

const stop = (x, y, tone) => svg`<circle class="stop ${tone}" cx=${x} cy=${y} r="9"/>`;
const track = (d, tone, perSecond) =>
  svg`<path class="track ${tone} ${perSecond ? '' : 'still'}" d=${d} stroke-width=${thickness(perSecond)}/>`;
const words = (x, y, name, what, anchor = 'start', tone = '', max = NAME_MAX) => svg`
  <text class="name ${tone}" x=${x} y=${y - 2} text-anchor=${anchor}><title>${name}</title>${cut(name, max)}</text>
  <text class="what" x=${x} y=${y + 14} text-anchor=${anchor}>${what}</text>`;

const some = (all, nobody, none) => {
  const shown = all.slice(0, ENDS_MAX);
  return shown.length === 0 ? [{ name: nobody, what: none, tone: 'idle', rate: 0, isNobody: true }]
    : all.length > ENDS_MAX ? [...shown.slice(0, -1), { name: t.station.moreOf(all.length - ENDS_MAX + 1), what: '', tone: 'idle', rate: 0 }]
    : shown;
};

const producerName = (view, name) => (name === '' ? t.station.unnamed
  : Object.hasOwn(view.producerLabels ?? {}, name) ? view.producerLabels[name] : clientLabel(name));

const senders = view => some(view.producers
  .toSorted((one, other) => (other.perSecond ?? 0) - (one.perSecond ?? 0) || other.lastSeenMillis - one.lastSeenMillis)
  .map(producer => ({
    name: producerName(view, producer.name),
    what: (producer.perSecond ? t.station.perSecond(rate(producer.perSecond)) : producer.perSecond === null && producer.active ? t.unknown
      : t.station.idle(span(now() - producer.lastSeenMillis))) + via([producer.lang]),
    tone: producer.perSecond ? 'accent' : 'idle',
    rate: producer.perSecond,
  })), view.missing.length > 0 ? t.unknown : t.station.noProducers, '');

const subscribers = view => (view.subscribers ?? []).map(one => ({
  name: one.name || t.station.unnamed,
  what: t.station.subscriber,
  tone: one.perSecond ? 'accent' : 'idle',
  rate: one.perSecond,
}));

const readers = view => some(view.groups.map((group, at) => ({
  name: groupLabel(group.name),
  what: group.members === null ? t.unknown : group.members === 0 ? t.station.nobody
    : t.station.members(group.members) + via(group.protocols ?? []),
  tone: groupColour(at),
  rate: group.members === 0 ? 0 : Math.max(group.outPerSecond ?? 0, 0.1),
  lag: count(group.lag),
  behind: group.oldestUnsettledMillis === null || group.lag === 0 ? '' : t.station.behindBy(span(now() - group.oldestUnsettledMillis)),
  isWarned: group.members === 0 && group.lag > 0,
})).concat(subscribers(view)), view.missing.length > 0 ? t.unknown : t.station.noGroups, '');

/** Where each group stands within a partition. */
function strip(partition, groups, x, y, width) {
  const first = partition.firstSeq ?? 0;
  const length = Math.max(1, (partition.lastSeq ?? 0) - first + 1);
  return svg`<path class="strip" d="M${x} ${y}h${width}"/>${partition.groups.map(group => {
    const at = Math.min(1, Math.max(0, (group.ackFloorSeq - first + 1) / length));
    return svg`<path class="place ${groupColour(groups.findIndex(one => one.name === group.group))}" d="M${x + 1.5 + at * (width - 3)} ${y - 7}v14"/>`;
  })}`;
}

export function stationMap(view, width) {
  const from = senders(view);
  const to = readers(view);
  const label = t.station.map(shownName(view.settings.name), from.map(one => `${one.name} ${one.what}`).join(', '),
    to.map(one => `${one.name} ${one.lag ?? ''} ${one.what}`).join(', '));
  return width < 660 ? tall(view, from, to, width, label) : wide(view, from, to, width, label);
}

function wide(view, from, to, width, label) {
  const strips = view.partitions.length <= STRIPS_MAX ? view.partitions : [];
  const boxHeight = Math.max(64, strips.length * 40 + 16);
  const height = Math.max(from.length * 70, to.length * 70, boxHeight + 44) + 40;
  const middle = height / 2 - 6;
  const boxWidth = Math.min(250, width * 0.26);
  const left = width / 2 - boxWidth / 2;
  const right = left + boxWidth;
  const isRoomy = width >= 900;
  const start = isRoomy ? 184 : 140;
  const end = width - (isRoomy ? 290 : 208);
  const nameMax = isRoomy ? NAME_MAX : 12;
  const place = (at, all, gap) => middle + (at - (all - 1) / 2) * gap;
  const gate = (at, all) => place(at, all, Math.min(36, (boxHeight - 20) / all));
  return html`<svg class="map" width=${width} height=${height} role="img" aria-label=${label}>
    ${from.map((one, at) => {
      const y = place(at, from.length, 70);
      return svg`${track(`M${start} ${y}C${(start + left) / 2} ${y} ${(start + left) / 2} ${gate(at, from.length)} ${left} ${gate(at, from.length)}`, one.tone, one.rate)}
        ${stop(start, y, one.tone)}${words(start - 22, y, one.name, one.what, 'end', '', nameMax)}`;
    })}
    ${to.map((one, at) => {
      const y = place(at, to.length, 70);
      return svg`${track(`M${right} ${gate(at, to.length)}C${(right + end) / 2} ${gate(at, to.length)} ${(right + end) / 2} ${y} ${end} ${y}`, one.tone, one.rate)}
        ${stop(end, y, one.tone)}${words(end + 24, y, one.name, one.what, 'start', '', nameMax)}
        ${one.lag === undefined ? nothing : words(width - 16, y, one.lag, one.behind, 'end', one.isWarned ? 'warn' : '')}`;
    })}
    <rect class="box" x=${left} y=${middle - boxHeight / 2} width=${boxWidth} height=${boxHeight} rx="10"/>
    ${strips.length === 0 ? svg`<text class="name" x=${width / 2} y=${middle + 5} text-anchor="middle">${t.station.partitionsOnly(view.partitions.length)}</text>`
      : strips.map((partition, at) => {
        const y = middle + (at - (strips.length - 1) / 2) * 40;
        return svg`<text class="what" x=${left + 16} y=${y + 4}>${partition.partition}</text>
          ${strip(partition, view.groups, left + 38, y, boxWidth - 114)}
          <text class="mono" x=${right - 14} y=${y + 4} text-anchor="end">${partition.leader === 0 ? t.station.noLeader : count(partition.lastSeq)}</text>`;
      })}
    <text class="what" x=${width / 2} y=${middle + boxHeight / 2 + 22} text-anchor="middle">${t.station.partitions(view.partitions.length, view.settings.replicas)}</text>
  </svg>`;
}

/** The same from top to bottom, for a phone. */
function tall(view, from, to, width, label) {
  const ends = from.slice(0, 2);
  const strips = view.partitions.slice(0, STRIPS_MAX);
  const gap = (width - 56) / strips.length;
  const messages = view.partitions.some(partition => partition.messages === null) ? null
    : view.partitions.reduce((all, partition) => all + partition.messages, 0);
  return html`<svg class="map" width=${width} height=${204 + to.length * 60} role="img" aria-label=${label}>
    ${ends.map((one, at) => {
      const x = 30 + at * (width / 2 - 8);
      return svg`${track(`M${x} 30V112`, one.tone, one.rate)}${stop(x, 30, one.tone)}${words(x + 20, 30, one.name, one.what, 'start', '', 13)}`;
    })}
    ${to.map((one, at) => {
      const y = 234 + at * 60;
      const x = 30 + at * 18;
      return svg`${track(`M${x} 184V${y}`, one.tone, one.rate)}${stop(x, y, one.tone)}${words(52 + to.length * 18, y, one.name, one.what, 'start', '', 14)}
        ${one.lag === undefined ? nothing : words(width - 16, y, one.lag, one.behind, 'end', one.isWarned ? 'warn' : '')}`;
    })}
    <rect class="box" x="14" y="112" width=${width - 28} height="72" rx="10"/>
    <text class="name" x="30" y="136">${t.station.messages(messages)}</text>
    <text class="what" x=${width - 30} y="136" text-anchor="end">${t.station.partitionsOnly(view.partitions.length)}</text>
    ${strips.map((partition, at) => strip(partition, view.groups, 30 + at * gap, 160, gap - 9))}
  </svg>`;
}
