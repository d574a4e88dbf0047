// Reads schemas and holds messages against them as the npm client does, with the client's own code.
// node client.cjs NODE_MODULES < [{ text, messages: [text…] }…]  ->  [{ error } or { refused: [text…] }…]
const { memphis } = require(process.argv[2] + '/memphis-dev/lib/memphis.js');
const { readFileSync } = require('fs');

console.error = () => {}; // the client prints each dialect that it tries
const answers = JSON.parse(readFileSync(0, 'utf8')).map(({ text, messages }) => {
  const schema = { active_version: { schema_content: text } };
  try {
    const fits = memphis._compileJsonSchema.call({ stationSchemaDataMap: new Map([['s', schema]]) }, 's');
    return { refused: messages.filter(message => !fits(JSON.parse(message))) };
  } catch (e) {
    return { error: String(e.message ?? e) };
  }
});
process.stdout.write(JSON.stringify(answers), () => process.exit(0));
