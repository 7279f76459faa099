import { encodeForm, FORM_TYPE } from './form.ts'

/** Sends a request to an address, as the platform's `fetch` does. */
export type Fetch = (address: string, request: RequestInit) => Promise<Response>

/** Returns the `fetch` options for posting an encoded request. An empty request needs no form. */
export function buildPostOptions(request: Uint8Array): RequestInit {
  const isBare = request.length === 0
  return {
    method: 'POST',
    body: (isBare ? request : encodeForm(request)) as BodyInit,
    ...(!isBare && { headers: { 'content-type': FORM_TYPE } }),
    cache: 'no-store',
    credentials: 'omit',
    referrerPolicy: 'no-referrer',
    redirect: 'error',
  }
}

/**
 * Whether an address is the base address of a node that answers over HTTP, such as
 * `https://vote.example.org/`.
 */
export function isWebAddress(address: string): boolean {
  return normaliseWebAddress(address) !== undefined
}

/**
 * Normalises a web address so that it ends in `/` and has no query or fragment. Undefined for other kinds of
 * addresses.
 */
export function normaliseWebAddress(address: string): string | undefined {
  if (!/^https?:\/\//i.test(address)) return undefined
  try {
    const { origin, pathname } = new URL(address)
    return `${origin}${pathname.replace(/\/*$/, '/')}`
  } catch {
    // The address is invalid. We catch the error instead of calling `URL.canParse`, which Safari 16 lacks.
    return undefined
  }
}
