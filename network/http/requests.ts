/**
 * Builds the HTTP requests that browsers send to a node. Each is a POST whose body is a form with the encoded
 * request. The URL is the node's base address followed by the protocol's id.
 *
 * This file imports little code, because a page's first script uses it before the client is loaded.
 */
import type { Protocol } from '../types.ts'
import { encodeForm, FORM_TYPE } from './form.ts'

/** Sends a request to an address, as the platform's `fetch` does. */
export type Fetch = (address: string, request: RequestInit) => Promise<Response>

/** Returns the `fetch` options for posting an encoded request. An empty request needs no form. */
export function buildPostOptions(request: Uint8Array, isBare: boolean = request.length === 0): RequestInit {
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

/**
 * The version of each protocol whose encoding has changed; all other protocols are at version 1. Version 2
 * made these changes:
 * - `status` includes the peer's time;
 * - a submitted ballot may come with data that speeds up its verification;
 * - a proof can show that an election or ballot does not exist.
 */
const PROTOCOL_VERSIONS: Readonly<Partial<Record<Protocol, number>>> = {
  status: 2,
  submit: 2,
  elections: 2,
  election: 2,
  ballot: 2,
  archive: 2,
}

/**
 * Returns a protocol's URL path, relative to a node's base address. `tag` is the first 16 hexadecimal digits
 * of the network id.
 */
export function buildProtocolPathFromTag(tag: string, protocol: Protocol): string {
  return `psephos/${tag}/${protocol}/${PROTOCOL_VERSIONS[protocol] ?? 1}`
}
