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

/**
 * For a producer or a member. An MQTT client whose ID is unknown is shown without the hash of its name.
 * @param {string} name
 */
export const clientLabel = name => (clientIds.has(name) ? `${clientIds.get(name)} (MQTT)`
  : name?.replace(/^(mqtt-[a-z0-9_-]*)\.[0-9a-f]{32}$/, '$1'));

/**
 * The start of the hash distinguishes the filters of one share name.
 * @param {string} name
 */
export const groupLabel = name => clientLabel(name)?.replace(/^([a-z0-9_-]+)\.([0-9a-f]{4})[0-9a-f]{28}$/, '$1 (MQTT share $2)');

/** A group's diagnosis, with its member under its label. */
export const withMemberLabel = diagnosis => diagnosis && { ...diagnosis, member: diagnosis.member && clientLabel(diagnosis.member) };
