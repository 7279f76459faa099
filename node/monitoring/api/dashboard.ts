/** Serves the dashboard. It is one file, with its script and style inside (`scripts/build/pages.ts`). */
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import type { EndpointResponse, OperatorEndpoint } from './server.ts'

/** Where the page is: next to the built `psephos` command, or in a checkout's `dist/`. */
const PAGE_PATHS = ['../operator/index.html', '../../../dist/operator/index.html'] as const

export const DASHBOARD: OperatorEndpoint = { path: '/', answer: loadDashboardResponse }

/** Reads the page. Its policy allows only its own script and style, and requests only to this port. */
async function loadDashboardResponse(): Promise<EndpointResponse> {
  const readPage = (path: string): Promise<string> => readFile(new URL(path, import.meta.url), 'utf8')
  const body = await readPage(PAGE_PATHS[0]).catch(() => readPage(PAGE_PATHS[1]))
  const hashInlineElement = (tag: string): string => {
    const [, text = ''] = new RegExp(`<${tag}[^>]*>(.*?)</${tag}>`, 's').exec(body) ?? []
    return `'sha256-${createHash('sha256').update(text).digest('base64')}'`
  }

  const policy = [
    "default-src 'none'",
    `script-src ${hashInlineElement('script')}`,
    `style-src ${hashInlineElement('style')}`,
    'img-src data:',
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types 'none'",
  ].join('; ')
  const headers = { 'content-security-policy': policy }
  return { status: 200, contentType: 'text/html; charset=utf-8', headers, body }
}
