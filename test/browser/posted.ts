/** Reads what a page posts, so that tests can search it for secrets. */
import type { Request } from 'playwright-core'
import { decodeForm } from '../../network/http/form.ts'

export function postedText(request: Request): string {
  const body = request.postDataBuffer() ?? Buffer.of()
  return Buffer.from(decodeForm(body) ?? body).toString('latin1')
}
