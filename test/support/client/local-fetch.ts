/**
 * Answers the requests of this process to its own test peers in memory. Sockets and Node.js' `fetch` would take
 * a quarter of a command's processor time. Every other request goes to the real `fetch`.
 */

/** The tests that mock timers must not stop the answers. */
const { setImmediate: nextTurn } = globalThis

/** Answers a request. The signal aborts when the client leaves or the server stops. */
export type LocalServer = (path: string, body: Uint8Array, signal: AbortSignal) => Response

interface Served {
  readonly respond: LocalServer
  readonly underWay: Set<AbortController>
}

const servers = new Map<string, Served>()
let isInstalled = false

/** Serves an origin in memory. Returns a function that stops this, and breaks off the open responses. */
export function serveLocally(origin: string, respond: LocalServer): () => void {
  if (!isInstalled) install()
  const underWay = new Set<AbortController>()
  servers.set(origin, { respond, underWay })
  return () => {
    if (servers.get(origin)?.respond === respond) servers.delete(origin)
    for (const request of underWay) request.abort(new TypeError('the server has stopped'))
  }
}

function install(): void {
  isInstalled = true
  const real = fetch
  globalThis.fetch = (url, request) => {
    const body: unknown = request?.body
    const signal = request?.signal
    if (typeof url !== 'string' || !(body instanceof Uint8Array) || !signal) return real(url, request)
    const { origin, pathname } = new URL(url)
    const served = servers.get(origin)
    return served === undefined ? real(url, request) : ask(served, pathname, body.slice(), signal)
  }
}

async function ask(
  { respond, underWay }: Served,
  path: string,
  body: Uint8Array,
  signal: AbortSignal,
): Promise<Response> {
  signal.throwIfAborted()
  const request = new AbortController()
  const leave = (): void => {
    underWay.delete(request)
    request.abort(signal.reason)
  }
  underWay.add(request)
  signal.addEventListener('abort', leave, { once: true })

  await new Promise((resolve) => nextTurn(resolve))
  request.signal.throwIfAborted()
  return respond(path, body, request.signal)
}

/** Returns a body that reads these chunks on demand, and fails when the signal aborts. */
export function bodyOf(chunks: AsyncGenerator<Uint8Array>, signal: AbortSignal): ReadableStream<Uint8Array> {
  const end = (): void => void chunks.return(undefined).catch(() => undefined)
  return new ReadableStream({
    start: (stream) => {
      const fail = (): void => {
        stream.error(signal.reason)
        end()
      }
      signal.addEventListener('abort', fail, { once: true })
    },
    pull: async (stream) => {
      const { done, value } = await chunks.next()
      if (done) stream.close()
      else stream.enqueue(new Uint8Array(value))
    },
    cancel: end,
  })
}
