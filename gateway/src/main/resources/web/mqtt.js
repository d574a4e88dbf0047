// The client IDs of MQTT sessions, under which their groups, members and producers are shown.
import { get, part } from './api.js';

let version = '';
/** @type {Map<string, string>} */
let clientIds = new Map();

export async function readSessionNames() {
  /** @type {{ version: string, unchanged: boolean, clientIds: Record<string, string> }} */
  const response = await get(`mqtt/session-names?known=${part(version)}`);
  if (!response.unchanged) {
    version = response.version;
    clientIds = new Map(Object.entries(response.clientIds));
  }
}

/** @param {string} name */
export const groupLabel = name => (clientIds.has(name) ? `${clientIds.get(name)} (MQTT)` : name);
