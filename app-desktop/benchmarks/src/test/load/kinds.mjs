// What strangers send who want to do harm.
import { gzipSync } from "node:zlib";

const NAME_BYTES = 4_000_000;

const name = "n".repeat(NAME_BYTES);
const bomb = gzipSync(Buffer.alloc(16 * 1024 * 1024));
const post = (path, length, more = "") => `POST ${path} HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: ${length}\r\n${more}\r\n`;
const login = (path, username = `guest${Math.floor(Math.random() * 1000)}`, password = String(Math.random())) => {
  const body = JSON.stringify({ username, password });
  return [post(path, body.length), body];
};
const AUTHENTICATE = "/auth/authenticate";

/// Port, connections a second, and what is sent on each.
export const KINDS = {
  "bad logins on 4444": ["rest", 100, () => login(AUTHENTICATE)],
  "bad logins on 9000": ["api", 100, () => login("/api/usermgmt/login")],
  "slow bodies": ["rest", 300, () => [post(AUTHENTICATE, 4000), "{"]],
  "idle connections": ["rest", 300, () => []],
  "gzip bombs": ["rest", 100, () => [post(AUTHENTICATE, bomb.length, "Content-Encoding: gzip\r\n"), bomb]],
  "4 MB names": ["rest", 20, () => [post(AUTHENTICATE, NAME_BYTES + 20), '{"username":"', name]],
  "half WebSocket handshakes": ["websocket", 300, () => ["GET / HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\n"]],
  "half requests on 8222": ["monitor", 300, () => ["GET /varz HTTP/1.1\r\nHost: x\r\n"]],
};

const hello = (user, pass) => `CONNECT ${JSON.stringify({ user, pass, verbose: false })}\r\nPING\r\n`;
const UPGRADE = "GET / HTTP/1.1\r\nHost: x\r\nConnection: upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r\n\r\n";
/// Of up to 125 bytes, masked with zeros.
const frame = (text) => Buffer.concat([Buffer.from([0x82, 0x80 + text.length, 0, 0, 0, 0]), Buffer.from(text)]);

/// Among pieces: the rest waits until something is answered.
const ANSWER = Symbol();

export function write(socket, pieces) {
  for (const [i, piece] of pieces.entries()) {
    if (piece === ANSWER) return void socket.once("data", () => write(socket, pieces.slice(i + 1)));
    socket.write(piece);
  }
}

/// What a login sends, by port.
export const LOGINS = {
  client: (user, password) => [hello(user, password)],
  websocket: (user, password) => [UPGRADE, ANSWER, frame(hello(user, password))],
  rest: (user, password) => login(AUTHENTICATE, user, password),
  api: (user, password) => login("/api/usermgmt/login", user, password),
};

/// As the kinds above: each with another password, half of them for root and half for invented names.
export const GUESSES = Object.fromEntries(
  Object.entries(LOGINS).map(([port, pieces]) => [`guesses at ${port}`, [port, 1000, () => pieces(Math.random() < 0.5 ? "root" : `guest${Math.random()}`, String(Math.random()))]]),
);
