import type { IncomingMessage, ServerResponse } from 'node:http'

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
const ALLOWED = new RegExp(`^/api/auth(${ROUTES.join('|')})(\\?|$)`)
const MAX_BODY_BYTES = 16_000

type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<unknown>

/** Passes on only the requests that have a listed route and a small body. */
export function guardRoutes(handle: Handler): Handler {
  return async (request, response) => {
    const refuse = (status: number) => response.writeHead(status, { connection: 'close' }).end()
    response.setHeader('cache-control', 'no-store')
    if (!ALLOWED.test(request.url ?? '')) return refuse(404)
    const body = await readBody(request)
    if (body === undefined) return refuse(413)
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
