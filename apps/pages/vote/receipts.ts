/**
 * Stores receipts on the device. For each election and voter, the store keeps the receipt of the last ballot,
 * and the tracker of any ballot that may still arrive. It never stores the voting code, the voter's choices
 * or the encryption randomness.
 */

/** A ballot that has arrived on the bulletin board. */
export interface ArrivedBallot {
  readonly tracker: string
  /**
   * The ballot's receipt. Missing if the page found the ballot on the bulletin board without getting a
   * receipt.
   */
  readonly receipt?: string
  /** When the network certified the ballot, in milliseconds since 1970. */
  readonly time: number
  /** Set if the voter sent another ballot after this one, in an election that allows one ballot only. */
  readonly isEarlier?: boolean
}

/** The record of one voter's ballots in one election. */
export interface OwnBallot {
  readonly election: string
  /**
   * A hash of the voting code, which tells apart voters who share a device. Missing in data from earlier
   * releases.
   */
  readonly owner?: string | undefined
  readonly arrived?: ArrivedBallot | undefined
  /** The tracker of a ballot that was sent, but is not yet known to have arrived. */
  readonly sent?: string | undefined
  /** Equals `sent` if that ballot can no longer arrive, because another one has taken its place. */
  readonly lost?: string
  /** Set once the voter has left the screen with the check numbers of the ballot that arrived. */
  readonly isPastDigits?: boolean
  /** Whether the voter said that those numbers match the letter. This answer is never sent. */
  readonly isMatched?: boolean
  /** If `election` is the id of a series: the uuids of the voter's ballot papers. */
  readonly papers?: readonly string[]
  /** With `papers`: the number of papers that had no roll yet. */
  readonly unready?: number
}

/**
 * The records of the ballots that were cast on this device. If the browser does not allow storage, the
 * records last only until the page closes.
 */
export interface OwnBallots {
  /**
   * Returns this owner's record. If `owner` is omitted, returns the most recently stored record for the
   * election.
   */
  of(election: string, owner?: string): OwnBallot | undefined
  keep(ballot: OwnBallot): void
  /** Removes this owner's record. If `owner` is omitted, removes all records for the election. */
  remove(election: string, owner?: string): void
}

/** The placeholder owner of ballots that were stored without an owner. */
export const UNKNOWN_OWNER = ''
/**
 * Maximum number of voters whose receipts a device keeps for one election, so that the device's storage does
 * not fill up.
 */
export const OWNERS_MAX = 20

const NAME = 'psephos-receipts'

/** Opens the store of ballots in the browser's local storage. */
export function openOwnBallots(storage: () => Storage = () => localStorage): OwnBallots {
  let held: readonly OwnBallot[] = []
  let isStored = true

  const read = (): readonly OwnBallot[] => {
    if (!isStored) return held
    try {
      // Read the storage each time, because another tab may have changed it.
      const stored: unknown = JSON.parse(storage().getItem(NAME) ?? '[]')
      if (Array.isArray(stored)) held = stored.filter(isOwnBallot)
    } catch {
      // The data is damaged, or the browser allows no storage.
    }
    return held
  }

  const write = (next: readonly OwnBallot[]): void => {
    held = next
    try {
      if (next.length === 0) storage().removeItem(NAME)
      else storage().setItem(NAME, JSON.stringify(next))
      isStored = true
    } catch {
      // The storage is full or not allowed. The voter can still save the receipt as a file.
      isStored = false
    }
  }

  const without = (election: string, owner?: string): readonly OwnBallot[] =>
    read().filter((stored) => !isOf(stored, election, owner))

  return {
    of: (election, owner) => read().find((stored) => isOf(stored, election, owner)),
    keep: (ballot) => {
      const others = without(ballot.election, ballot.owner ?? UNKNOWN_OWNER)
      const oldest = others.filter((stored) => isOf(stored, ballot.election)).slice(OWNERS_MAX - 1)
      write([ballot, ...others.filter((stored) => !oldest.includes(stored))])
    },
    remove: (election, owner) => write(without(election, owner)),
  }
}

function isOf(ballot: OwnBallot, election: string, owner?: string): boolean {
  return ballot.election === election && (owner === undefined || owner === (ballot.owner ?? UNKNOWN_OWNER))
}

function isOwnBallot(value: unknown): value is OwnBallot {
  const {
    election,
    owner,
    arrived,
    sent,
    papers = [],
  } = (value ?? {}) as Partial<Record<keyof OwnBallot, unknown>>
  const { tracker, receipt, time } = (arrived ?? {}) as Partial<Record<keyof ArrivedBallot, unknown>>
  const isArrival = typeof tracker === 'string' && typeof time === 'number' && isTextOrMissing(receipt)
  return (
    typeof election === 'string' &&
    Array.isArray(papers) &&
    [owner, sent, ...papers].every(isTextOrMissing) &&
    (arrived === undefined || isArrival)
  )
}

function isTextOrMissing(value: unknown): boolean {
  return value === undefined || typeof value === 'string'
}
