// The application's pages, and an OpenID provider. Both listen on loopback.
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const CLIENT = new URL('../../../../clients/typescript/dist/', import.meta.url);
const PAGE = `<!doctype html><title>Shop</title>
<script type="module">globalThis.wamp = await import('/index.js')</script>`;

/** The roles of the provider's accounts. */
const ROLES = { ann: ['employee', 'operations'], sam: ['employee', 'support'] };

const servers = [];

/** Serves requests at a free port, and returns the port. */
export async function listen(handler) {
  const server = createServer(handler).listen(0, '127.0.0.1');
  servers.push(server);
  await once(server, 'listening');
  return server.address().port;
}

export function closeServers() {
  for (const server of servers) {
    server.close();
    server.closeAllConnections();
  }
}

/** Serves a page with the TypeScript client, and returns its origin. It is on the same site as the nodes. */
export async function servePage() {
  const port = await listen(async ({ url }, response) => {
    const isScript = url.endsWith('.js');
    response.setHeader('Content-Type', isScript ? 'text/javascript' : 'text/html');
    response.end(isScript ? await readFile(new URL(`.${url}`, CLIENT)) : PAGE);
  });
  return `http://localhost:${port}`;
}

/** Starts a provider on another site than the nodes. It rotates refresh tokens, and ends a login that reuses one. */
export async function startProvider(clients) {
  const state = { refreshes: 0, refusals: 0, logouts: 0, isDown: false, requestsWhileDown: 0 };
  const port = await listen((request, response) => {
    if (state.isDown) {
      state.requestsWhileDown += request.url === '/token' ? 1 : 0;
      response.writeHead(503).end();
    } else if (request.url.startsWith('/interaction/')) {
      interact(provider, request, response);
    } else {
      serve(request, response);
    }
  });
  state.issuer = `http://127.0.0.1:${port}`;
  const provider = new Provider(state.issuer, {
    clients: clients.map((client) => ({ grant_types: ['authorization_code', 'refresh_token'], ...client })),
    jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
    claims: { profile: ['preferred_username', 'roles'], email: ['email'] },
    findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id, preferred_username: `${id} at work`, roles: ROLES[id] }) }),
    pkce: { required: () => true },
    issueRefreshToken: () => true,
    rotateRefreshToken: true,
    clockTolerance: 60, // The short access tokens must survive a stalled machine.
    ttl: { AccessToken: ({ oidc }) => (oidc.client.clientId === 'shop' ? 2 : 600) },
    fetch: (url, { method, headers, body }) => fetch(url, { method, headers, body }), // The nodes are on loopback.
    renderError: (context, error) => void (context.body = error),
    features: {
      devInteractions: { enabled: false },
      revocation: { enabled: true },
      backchannelLogout: { enabled: true },
      rpInitiatedLogout: {
        logoutSource: (context, form) => void (context.body = `${form}<button form="op.logoutForm" name="logout" value="yes">Sign out</button>`),
        postLogoutSuccessSource: (context) => void (context.body = 'Signed out'),
      },
    },
  });
  const serve = provider.callback();
  provider.on('grant.success', ({ oidc }) => (state.refreshes += oidc.params.grant_type === 'refresh_token' ? 1 : 0));
  provider.on('backchannel.success', () => state.logouts++);
  provider.on('grant.error', () => state.refusals++);
  return state;
}

async function interact(provider, request, response) {
  const { params, session } = await provider.interactionDetails(request, response);
  const accountId = session?.accountId ?? new URL(request.url, 'http://provider').searchParams.get('user');
  if (!accountId) {
    response.writeHead(200, { 'Content-Type': 'text/html' }).end('<form><input name="user"><button>Sign in</button></form>');
    return;
  }
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}
