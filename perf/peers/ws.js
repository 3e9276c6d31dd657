// The server of perf/peers/ws: the part of the API of nearby friends that the benchmark uses.
const http = require('node:http');
const { WebSocketServer } = require('ws');

const users = new Map();
let writes = 0;

function user(id) {
  if (!users.has(id)) users.set(id, { id, friends: [], socket: null });
  return users.get(id);
}

const server = http.createServer((request, response) => {
  const friendship = /^\/v1\/users\/(\w+)\/friends\/(\w+)$/.exec(request.url);
  if (!friendship) return response.end(`windlass_live_writes_total ${writes}\n`);
  const [one, other] = friendship.slice(1).map(user);
  if (!one.friends.includes(other)) {
    one.friends.push(other);
    other.friends.push(one);
  }
  response.end();
});

new WebSocketServer({ server }).on('connection', (socket, request) => {
  const sender = user(request.url.split('user=')[1]);
  sender.socket = socket;
  socket.on('message', (text) => {
    const { latitude, longitude, time } = JSON.parse(text);
    const moved = { op: 'moved', user: sender.id, latitude, longitude, updated_at: time };
    const bytes = Buffer.from(JSON.stringify(moved));
    for (const friend of sender.friends) friend.socket?.send(bytes, { binary: false });
    writes += sender.friends.length;
  });
});

server.listen(Number(process.argv[2]), '127.0.0.1');
