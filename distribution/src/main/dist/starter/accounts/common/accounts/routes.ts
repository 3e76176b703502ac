import type { IncomingMessage, ServerResponse } from 'node:http'
import { toNodeHandler } from 'better-auth/node'

/** What the forms, the nodes and the health checks use. Better Auth's other routes would bypass the checks. */
const ROUTES = [
  '/delete-user',
  '/get-session',
  '/jwks',
  '/ok',
  '/request-password-reset',
  '/reset-password',
  '/reset-password/[\\w-]+',
  '/sign-in/email',
  '/sign-out',
  '/sign-up/email',
]
const ALLOWED = new RegExp(`^/api/auth(${ROUTES.join('|')})$`)
const MAX_BODY_BYTES = 16_000

/** Passes on only the requests that have a listed route and a small body. */
export function guardRoutes(handler: (request: Request) => Promise<Response>) {
  // Better Auth routes by this URL. Headers are part of it, so its path can differ from the request line's.
  const handle = toNodeHandler(async (request) =>
    ALLOWED.test(new URL(request.url).pathname) ? handler(request) : new Response(null, { status: 404 }),
  )
  return async (request: IncomingMessage, response: ServerResponse) => {
    response.setHeader('cache-control', 'no-store')
    const body = await readBody(request)
    if (body === undefined) return response.writeHead(413, { connection: 'close' }).end()
    return handle(Object.assign(request, { body: body || undefined }), response)
  }
}

/** Returns undefined as soon as the body is too large. */
function readBody(request: IncomingMessage) {
  return new Promise<string | undefined>((resolve, reject) => {
    const chunks: Buffer[] = []
    let size = 0
    request.on('data', (chunk: Buffer) => {
      size += chunk.length
      if (size > MAX_BODY_BYTES) resolve(undefined)
      else chunks.push(chunk)
    })
    request.on('end', () => resolve(Buffer.concat(chunks).toString())).on('error', reject)
  })
}
