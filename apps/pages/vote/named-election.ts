/**
 * Reads the election's id from a letter's link without the client, so that the first requests need not wait
 * for the client to load.
 */

/** Matches the uuid at the start of a link, alone or followed by a voting code. */
const NAMED = /^#([1-9A-HJ-NP-Za-km-z]{14,64})(\/|$)/
/**
 * The range of lengths in which a string could be either a uuid or a voting code without hyphens. A code has
 * 22 characters, or a few more or fewer if it was mistyped. psephos makes uuids of 14, 22 or 30 characters.
 * The 22-character uuids belong to exchanges, and a link to an exchange always includes a code after the
 * uuid.
 */
const LIKE_CODES = { from: 15, to: 29 }

/**
 * Returns the uuid in a link. Returns undefined if the apparent uuid could be, or could contain, a voting
 * code. The result is sent to the nodes, which must not see the code.
 */
export function findNamedElection(link: string): string | undefined {
  const [, election = '', end] = NAMED.exec(link) ?? []
  const isLikeCode = end === '' && election.length >= LIKE_CODES.from && election.length <= LIKE_CODES.to
  return election === '' || isLikeCode ? undefined : election
}
