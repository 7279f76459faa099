/** Builds a protocol's path. The first script of a page needs it, so this file imports no code. */
import type { Protocol } from './types.ts'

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
