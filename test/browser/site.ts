/**
 * A site of static files on the loopback, with a content security policy as strict as a voters' page can
 * have.
 */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** What a site serves, by path. */
export type StaticFiles = Readonly<
  Record<string, { readonly type: string; readonly content: Uint8Array | string }>
>

export interface LoopbackSite {
  /** Without a slash at its end. */
  readonly origin: string
  close(): Promise<void>
}

/** A page that does nothing but to load a script of its own. */
export function pageOf(script: string): string {
  return `<!doctype html><meta charset="utf-8"><title>psephos</title><script type="module" src="${script}"></script>`
}

/**
 * Nothing but files of the site itself, no text as code, no frames, no forms; connections to the site and
 * these peers alone. `wasm-unsafe-eval` allows WebAssembly, and nothing else that is unsafe.
 */
export function policyOf(peers: readonly string[]): string {
  return [
    "default-src 'none'",
    "script-src 'self' 'wasm-unsafe-eval'",
    `connect-src ${["'self'", ...peers].join(' ')}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
  ].join('; ')
}

/** Serves the files at a free port of this machine. */
export async function serve(files: StaticFiles, policy: string): Promise<LoopbackSite> {
  const server = createServer((request, response) => {
    const path = (request.url ?? '').replace(/\?lang=\w+$/, '')
    const file = Object.hasOwn(files, path) ? files[path] : undefined
    response.setHeader('content-security-policy', policy)
    response.setHeader('x-content-type-options', 'nosniff')
    response.setHeader('referrer-policy', 'no-referrer')
    if (file === undefined) response.writeHead(404).end()
    else response.writeHead(200, { 'content-type': file.type }).end(file.content)
  })
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  const { port } = server.address() as AddressInfo
  return {
    origin: `http://127.0.0.1:${port}`,
    close: async () => {
      server.closeAllConnections()
      await new Promise((done) => server.close(done))
    },
  }
}
