// A process of its own that listens, tells its port, and does nothing with what comes; it stops reading as early as the
// gateway does.
import { createServer } from "node:net";

const READ_BYTES_MAX = 256 * 1024;
const server = createServer((socket) => {
  socket.on("error", () => {}).on("data", () => socket.bytesRead > READ_BYTES_MAX && socket.destroy());
}).listen(0, "127.0.0.1", () => process.send(server.address().port));
process.once("disconnect", () => process.exit());
