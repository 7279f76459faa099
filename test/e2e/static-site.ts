/**
 * A web server for exported pages: it sends a folder with the headers of its `_headers` file, as some hosts
 * do, or with what a test changes.
 */
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'

/** What the server sends for a path. */
export interface StaticResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly content: Uint8Array | string
}

/** A running server. */
export interface StaticSite {
  /** Where the folder is, with `/` at the end. */
  readonly url: string
  close(): Promise<void>
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'application/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.json': 'application/json',
}

/** Serves a folder below a path. `change` replaces what would be sent for a file. */
export async function serveFolder(
  folder: string,
  change: (name: string, sent: StaticResponse) => StaticResponse = (_, sent) => sent,
  path = '/',
): Promise<StaticSite> {
  const server = createServer((request, response) => {
    const url = request.url ?? ''
    const name = url.slice(path.length) || 'index.html'
    const { status, headers, content } = change(
      name,
      url.startsWith(path) ? read(folder, url, name) : MISSING,
    )
    response.writeHead(status, headers).end(content)
  })
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`,
    close: async () => {
      server.closeAllConnections()
      await new Promise((done) => server.close(done))
    },
  }
}

const MISSING: StaticResponse = { status: 404, headers: {}, content: 'not here' }

function read(folder: string, url: string, name: string): StaticResponse {
  try {
    const headers = { 'content-type': TYPES[extname(name)] ?? 'text/plain', ...headersFor(folder, url) }
    return { status: 200, headers, content: readFileSync(join(folder, name)) }
  } catch {
    return MISSING
  }
}

/**
 * Finds the headers of all rules for a path. A rule is a line with a path, which may end with `*`, and
 * indented lines with headers.
 */
function headersFor(folder: string, url: string): Readonly<Record<string, string>> {
  const headers: Record<string, string> = {}
  let applies = false
  for (const line of readFileSync(join(folder, '_headers'), 'utf8').split('\n')) {
    const [, name, value] = /^\s+([\w-]+): (.*)$/.exec(line) ?? []
    if (name === undefined) applies = line.endsWith('*') ? url.startsWith(line.slice(0, -1)) : line === url
    else if (applies) headers[name] = value ?? ''
  }
  return headers
}
