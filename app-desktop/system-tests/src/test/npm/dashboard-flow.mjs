// Somebody who has only a browser: signs in, makes a station, sees what an unmodified client does with it, sends a dead
// letter again, and sees a node and the gateway go and come back.
//
// node dashboard-flow.mjs '{"api":…,"port":…,"node":3,"gatewayPid":…,"size":"-phone"}'; prints what it saw.
import { createRequire } from 'node:module';
import { launch, open, signIn } from './browser.mjs';

const out = text => process.stdout.write(`${text}\n`);
console.log = console.warn = console.info = console.error;
const { memphis } = createRequire(import.meta.url)('memphis-dev');
const { api, port, node, gatewayPid, size } = JSON.parse(process.argv[2]);
const station = `parcels${size}`;
const sdk = () => memphis.connect({ host: '127.0.0.1', port, username: 'root', password: 'memphis', timeoutMs: 30000 });

/** Has all of a batch acknowledged but for what `settles` refuses. */
async function reader(settles, deliveries) {
  const connection = await sdk();
  const consumer = await connection.consumer({
    stationName: station, consumerName: 'sorter', consumerGroup: 'sorters', pullIntervalMs: 100, batchSize: 100,
    batchMaxTimeToWaitMs: 500, maxAckTimeMs: 2000, maxMsgDeliveries: deliveries,
  });
  consumer.on('message', message => settles(message.getData().toString()) && message.ack());
  consumer.on('error', () => {});
  return connection;
}

async function tellNode(action) {
  const post = async (path, headers, body) => {
    const answer = await fetch(`${api}/api/${path}`, { method: 'POST', headers, body });
    if (!answer.ok) {
      throw new Error(`${path}: ${answer.status} ${await answer.text()}`);
    }
    return answer.json();
  };
  const { jwt } = await post('usermgmt/login', { 'content-type': 'application/json' }, '{"username":"root","password":"memphis"}');
  await post(`console/nodes/${node}/${action}`, { authorization: `Bearer ${jwt}` });
}

const browser = await launch();
const faults = [];
const page = await open(browser, size, faults);
process.on('uncaughtException', async error => {
  process.stderr.write(`${error.stack}\nThe page was:\n${await page.evaluate(() => document.body.innerText).catch(String)}\n`);
  process.exit(1);
});
const says = text => page.getByText(text).filter({ visible: true }).first().waitFor();

await page.goto(`${api}/stations`);
await page.fill('[name=username]', 'root');
await page.fill('[name=password]', 'wrong');
await page.click('form button.main');
await says('Incorrect username or password.');
await signIn(page);
out('signed in');

await page.getByRole('button', { name: 'New station' }).first().click();
await page.fill('dialog [name=name]', station);
await page.fill('dialog [name=hours]', '1');
await page.click('dialog button.main');
await page.getByRole('link', { name: station, exact: true }).click();
await says(`${station} has no messages yet.`);
out('made a station');

// A group that once read and reads no more: what comes now waits for it.
await (await reader(() => true, 1)).close();
const sender = await sdk();
const producer = await sender.producer({ stationName: station, producerName: 'counter' });
for (let parcel = 0; parcel < 40; parcel++) {
  await producer.produce({ message: Buffer.from(JSON.stringify({ parcel, weight: 2 })), asyncProduce: false });
}
await says('sorters 40');
out('saw 40 wait');

let refuses = true;
const sorter = await reader(text => !refuses || JSON.parse(text).parcel !== 7, 1);
await says('sorters 0');
out('saw them read');

await page.locator('.wants').getByRole('link', { name: 'View' }).click();
await page.locator('.json', { hasText: '"parcel": 7' }).waitFor();

const call = async (path, body, jwt) => (await fetch(`${api}/api/${path}`, {
  method: 'POST', body: JSON.stringify(body), headers: { Authorization: `Bearer ${jwt}` } })).json();
const { jwt } = await call('usermgmt/login', { username: 'root', password: 'memphis' });
const guest = await call('console/users', { name: `guest${size}`, kind: 'management', role: { allowRead: ['*'] } }, jwt);
const looking = await open(browser, size, faults);
await looking.goto(`${api}/`);
await signIn(looking, guest.name, guest.password);
for (const place of ['stations', `stations/${station}`, 'dead-letters']) {
  await looking.goto(`${api}/${place}`);
  await looking.locator('main', { hasText: station }).waitFor();
  const offered = await looking.locator('main button.btn').allTextContents();
  faults.push(...offered.map(text => `who may only read is offered "${text}" at ${place}`));
}
await looking.close();

refuses = false;
await page.getByRole('button', { name: 'Resend 1' }).click();
await says('Resent 1 dead letter.');
await says('No dead letters.');
out('sent a dead letter again');

await page.goto(`${api}/`);
await says('All 3 nodes are healthy.');
// So it stays away: one that is killed by a signal may be back before the gateway has looked.
await tellNode('kill');
await says(`Node ${node} is down.`);
await says('2 of 3 nodes are running.');
out(`saw node ${node} gone`);
await tellNode('start');

process.kill(gatewayPid, 'SIGKILL');
await says('The gateway is not responding.');
out('saw the gateway gone');
await page.locator('.lost').waitFor({ state: 'detached' });
await says('All 3 nodes are healthy.');
out('saw all come back');

await sender.close();
await sorter.close();
await browser.close();
if (faults.length > 0) {
  process.stderr.write(`the browser complained:\n${faults.join('\n')}\n`);
}
process.exit(faults.length > 0 ? 1 : 0);
