// A small web application below /app, which knows nothing of Starling.
import { text } from 'node:stream/consumers';
import { listen } from './servers.mjs';

const HTML = { 'Content-Type': 'text/html; charset=utf-8' };
const FILE = { 'Content-Type': 'text/plain', 'Cache-Control': 'no-cache', ETag: '"1"' };
const CONTENT = '0123456789';
const HOME = `<!doctype html><title>Office</title><a href="orders?page=2">Orders</a>
<form method="post" action="orders"><input name="item"><button>Order</button></form>`;

/** Returns the status, the headers and the body of a response. */
async function respond(request) {
  const { method, url, headers } = request;
  const range = /^bytes=(\d)-(\d)$/.exec(headers.range);
  switch (`${method} ${url.split('?')[0]}`) {
    case 'GET /app/':
      return [200, HTML, HOME];
    case 'GET /app/orders':
      return [200, HTML, `<p>${url} ${headers.cookie?.match(/ordered=[^;]*/) ?? 'nothing ordered'}`];
    case 'POST /app/orders': {
      const item = new URLSearchParams(await text(request)).get('item');
      return [303, { Location: `http://${headers.host}/app/orders`, 'Set-Cookie': `ordered=${encodeURIComponent(item)}` }];
    }
    case 'GET /app/file':
      if (range) {
        return [206, { ...FILE, 'Content-Range': `bytes ${range[1]}-${range[2]}/10` }, CONTENT.slice(range[1], Number(range[2]) + 1)];
      }
      return headers['if-none-match'] === FILE.ETag ? [304, FILE] : [200, FILE, CONTENT];
    case 'OPTIONS /app/api/report':
      return [204, { 'Access-Control-Allow-Headers': 'content-type' }];
    case 'POST /app/api/report':
      return [201, { 'Content-Type': 'application/json' }, await text(request)];
    default:
      return [404, HTML, '<p>No such item'];
  }
}

/** Opens /app/api/ to the pages of one other origin. It records each request, and the users that it is told. */
export async function startApplication(friend) {
  const application = { requests: [], users: new Set() };
  application.port = await listen(async (request, response) => {
    const { method, url, headers } = request;
    const [status, own, body] = await respond(request);
    const cors = url.startsWith('/app/api/') && {
      'Access-Control-Allow-Credentials': 'true',
      ...(headers.origin === friend && { 'Access-Control-Allow-Origin': friend }),
    };
    if (url.startsWith('/app/')) {
      application.requests.push(`${method} ${url} ${status}`);
      application.users.add(method === 'OPTIONS' ? undefined : headers['x-user']);
    }
    response.writeHead(status, { ...own, ...cors }).end(body);
  });
  return application;
}
