// Takes one message of a group with an unmodified client, and prints its ID: take.mjs PROTOCOL PORT STATION GROUP ACTION.
// ACTION is ack, reject, hold (leave without a reply) or join (only create the group).
import { members } from "./accounting/clients.mjs";
import { ROOT } from "./accounting/cluster.mjs";

const [protocol, port, station, group, action] = process.argv.slice(2);
const member = await members[protocol]({ port: Number(port), login: ROOT, station, group });
let delivery;
while (action !== "join" && !delivery) delivery = await member.next();
if (action === "ack" || action === "reject") delivery[action]();
console.log(delivery?.id ?? "");
// An MQTT client cannot disconnect in order while it holds a message.
if (action !== "hold") await member.close();
process.exit(0);
