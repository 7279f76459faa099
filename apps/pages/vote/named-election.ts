/** The election that a letter's link names, before the client that reads whole links is there. */

/** The form of a uuid, alone or before the voting code. */
const NAMED = /^#([1-9A-HJ-NP-Za-km-z]{14,64})(\/|$)/
/**
 * A voting code has 22 letters and digits, or some more or less if it was mistyped. Without its hyphens, it
 * has the form of a uuid. The uuids that psephos makes have 14, 22 or 30, and those of 22 belong to
 * exchanges, for which nobody needs a link without a code.
 */
const LIKE_CODES = { from: 15, to: 29 }

/**
 * Returns the uuid. Undefined if the text could be a voting code, or hold one, because the nodes are asked
 * about it.
 */
export function namedElection(link: string): string | undefined {
  const [, election = '', end] = NAMED.exec(link) ?? []
  const isLikeCode = end === '' && election.length >= LIKE_CODES.from && election.length <= LIKE_CODES.to
  return election === '' || isLikeCode ? undefined : election
}
