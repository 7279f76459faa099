/** Finds a poll's id (`poll.ts`) in a uuid. This file imports nothing, so an audit can use it by itself. */

/**
 * Length of a poll's id in base58 characters. This gives 164 bits, enough that no attacker can find two polls
 * with the same id.
 */
export const POLL_ID_LENGTH = 28
export const ELECTORATE_NUMBER_LENGTH = 2

/** Separates the poll's name from the electorate's name within an election's name. */
export const SEPARATOR = ': '

/** Returns the poll's id; undefined if the uuid does not have the form of an electorate's. */
export function pollIdIn(uuid: string): string | undefined {
  return uuid.length === POLL_ID_LENGTH + ELECTORATE_NUMBER_LENGTH ? uuid.slice(0, POLL_ID_LENGTH) : undefined
}
