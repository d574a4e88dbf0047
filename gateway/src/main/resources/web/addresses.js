// Addresses of pages, which are the same as in the console.
import { ROOT, part } from './api.js';

export const stationAddress = station => `${ROOT}/stations/${part(station)}`;
export const groupAddress = (station, group) => `${ROOT}/groups/${part(station)}/${part(group)}`;
export const messageAddress = (station, { partition, sequence }) => `${stationAddress(station)}/messages/${partition}:${sequence}`;

/** The id of the page for the segments of a path. */
export function pageId([first = '', ...names]) {
  if (first === 'groups' && names.length > 1) {
    return 'group';
  }
  if (first === 'stations' && names[1] === 'messages' && /^\d+:\d+$/.test(names[2] ?? '')) {
    return 'message';
  }
  if ((first === 'stations' || first === 'groups') && names.length > 0) {
    return 'station';
  }
  return ['station', 'group', 'message'].includes(first) ? 'not-found' : first;
}
