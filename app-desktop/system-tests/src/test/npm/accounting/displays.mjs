// Compares what the product displays of a station with its model.
import assert from "node:assert/strict";
import { Violation } from "./cluster.mjs";
import { DEAD, WAITING } from "./model.mjs";

const merged = (disposition) => (disposition === "inflight" ? WAITING : disposition);
const dispositionIn = (message, group) => merged(message.delivery.find((delivery) => delivery.group === group.name)?.disposition);

export const listMessages = async (cluster, station, where = "") => (
  await cluster.call("GET", `stations/${station.name}/messages?from=oldest&limit=1000&where=${encodeURIComponent(where)}`));

export const listDeadLetters = async (cluster, station) => (await cluster.call("GET", `deadletters?station=${station.name}&limit=1000`)).deadLetters;

export async function checkLedgers(cluster, station) {
  for (const group of station.groups) {
    const { ledger, missing } = await cluster.call("GET", `groups/${station.name}/${group.name}`);
    assert.deepEqual(missing, [], `partitions that did not report group ${group.name}`);
    const { offered, acknowledged, waiting, inFlight, deadLettered, removed, dispositions } = ledger;
    const shown = { offered, acknowledged, backlog: waiting + inFlight, deadLettered, removed, dispositions };
    assertSame(shown, group.ledger, `the ledger of ${group.name}`);
  }
}

export async function checkLists(cluster, station) {
  const row = (message, id, fateIn) => `${message.sequence} (id ${id}): ${station.groups.map((group) => `${group.name} ${fateIn(group)}`)}`;
  const { messages } = await listMessages(cluster, station);
  assertSame(
    messages.map((message) => row(message, JSON.parse(atob(message.payload)).id, (group) => dispositionIn(message, group))),
    station.stored.map((message) => row(message, message.id, (group) => group.fates.get(message))),
    "the message list");

  const deadLetters = await listDeadLetters(cluster, station);
  assertSame(
    deadLetters.map((letter) => `${letter.sequence}: ${letter.groups.toSorted()}`).sort(),
    station.deadLetters.map((message) => `${message.sequence}: ${[...message.deadIn].sort()}`).sort(),
    "the dead letters");
  return deadLetters;
}

/** The trace also covers messages that are no longer stored. */
export async function checkTrace(cluster, station, message) {
  const trace = await cluster.call("GET", `stations/${station.name}/messages/1/${message.sequence}/journey`);
  assert.equal(trace.deleted, !message.isStored, `whether the trace of ${message.sequence} says that it is deleted`);
  const isListed = (group) => group.fates.has(message) && (message.isStored || group.fates.get(message) !== "before-start");
  for (const group of station.groups.filter(isListed)) {
    assertSame(dispositionIn(trace.message, group), group.fates.get(message), `the trace of ${message.sequence} in ${group.name}`);
  }
}

/** What the ledger's row of this disposition opens. */
export async function checkSearch(cluster, station, group, fate) {
  const labels = fate === WAITING ? [WAITING, "inflight"] : [fate];
  const page = await listMessages(cluster, station, labels.map((label) => `disposition(${group.name}) = ${label}`).join(" or "));
  const expected = station.stored.filter((message) => group.fates.get(message) === fate).map((message) => message.sequence);
  assertSame(page.messages.map((message) => message.sequence), expected, `the search for ${fate} in ${group.name}`);
}

/** The good example beside a dead letter must be a message that no group has failed or skipped. */
export async function checkComparison(cluster, station, letter) {
  const { good } = await cluster.call("GET", `deadletters/${letter.id}/compare`);
  const fates = good ? station.groups.map((group) => group.fates.get(station.messages.find((message) => message.sequence === good.sequence))) : [];
  if (good && (!fates.includes("acknowledged") || fates.includes(DEAD) || fates.includes("dropped"))) {
    throw new Violation(`Compare takes ${good.sequence} as a good example, which is ${fates}`);
  }
}

/** An entry of the audit log must give the number of a backlog that was deleted. */
export async function checkReport(cluster, station, group, count, afterId) {
  const { entries } = await cluster.call("GET", "activity?limit=1000");
  const reports = entries.filter((entry) => entry.id > afterId && entry.action.startsWith("unread-removed") && entry.target === station.name);
  const expected = new RegExp(`\\b${count} unread messages? of group ${group.name}\\b`);
  assert(reports.some((entry) => expected.test(entry.message)), `no report matches ${expected}: ${reports.map((entry) => entry.message)}`);
}

function assertSame(shown, expected, what) {
  const lines = (value) => (Array.isArray(value) ? value.map(String) : flatten(value));
  const [actual, wanted] = [lines(shown), lines(expected)];
  const only = (some, others) => some.filter((line) => !others.includes(line)).join("; ") || "nothing";
  assert(actual.length === wanted.length && actual.every((line) => wanted.includes(line)),
    `${what} shows ${only(actual, wanted)}, but the clients' logs give ${only(wanted, actual)}`);
}

function flatten(value, path = []) {
  return value instanceof Object
    ? Object.entries(value).flatMap(([name, inner]) => flatten(inner, [...path, name]))
    : [[...path, String(value)].join(" ")];
}
