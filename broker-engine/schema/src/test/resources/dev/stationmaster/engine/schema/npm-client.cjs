// Reads schemas and checks messages with the unmodified npm client, without a broker.
// stdin: [{ id, type, text, message, payloads: [base64] }]; stdout: what it did not take, as a list of texts.
const modules = process.argv[2];
const { createMemphisInstance } = require(`${modules}/memphis-dev/lib/memphis.js`);
const { Station } = require(`${modules}/memphis-dev/lib/station.js`);

async function faults(schema) {
  const client = createMemphisInstance(), station = new Station(client, 's');
  client.stationSchemaDataMap.set('s', {
    schema_name: 'npm-client-' + process.pid, type: schema.type,
    active_version: { version_number: 1, schema_content: schema.text, message_struct_name: schema.message },
  });
  try {
    if (schema.type === 'protobuf') await client._compileProtobufSchema('s');
    else client.avroSchemas.set('s', client._compileAvroSchema('s'));
  } catch (e) {
    return [`${schema.id} is not read: ${e.message}`];
  }
  const found = [];
  for (const payload of schema.payloads) {
    const message = Buffer.from(payload, 'base64');
    try {
      station._validateMessage(message);
    } catch (e) {
      found.push(`${schema.id} refuses ${schema.type === 'avro' ? message : message.toString('hex')}: ${e.message}`);
    }
  }
  return found;
}

(async () => {
  let input = '';
  for await (const part of process.stdin) input += part;
  const all = [];
  for (const schema of JSON.parse(input)) all.push(...await faults(schema));
  console.log(JSON.stringify(all));
  process.exit(0);
})();
