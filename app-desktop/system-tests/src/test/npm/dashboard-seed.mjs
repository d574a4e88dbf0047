// A station and a group with long names, for the scripts that look at the dashboard.
import { createRequire } from 'node:module';

const { connect } = createRequire(import.meta.url)('nats');

export const STATION = 'payments-settlement-reconciliation-eu-central-1';
export const GROUP = 'fraud-detection-realtime-scoring-workers';

/** Creates them unless they exist, and waits until the gateway lists the group. Each partition has a message. */
export async function seed(api) {
  const call = async (path, jwt, body) => (await fetch(`${api}/api/${path}`,
    { method: body ? 'POST' : 'GET', body: JSON.stringify(body), headers: { Authorization: `Bearer ${jwt}` } })).json();
  const { jwt } = await call('usermgmt/login', '', { username: 'root', password: 'memphis' });
  await call('console/stations', jwt, { name: STATION, partitions: 2 });
  const connection = await connect({ servers: (await call('console/connect', jwt)).clients, user: 'root', pass: 'memphis' });
  const manager = await connection.jetstreamManager();
  for (const partition of [1, 2]) {
    await call(`console/stations/${STATION}/messages`, jwt, {
      partition,
      text: JSON.stringify({ id: 88_212, customer: { name: 'Ana', vip: false }, amount: 550.5, currency: 'EUR' }),
      headers: { traceparent: '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01' },
    });
    await manager.consumers.add(`${STATION}$${partition}`, { durable_name: GROUP, ack_policy: 'explicit' });
  }
  await connection.close();
  while (!(await call('console/groups', jwt)).groups.some(row => row.group === GROUP)) {
    await new Promise(resolve => { setTimeout(resolve, 200); });
  }
}
