/** Finds the ballot that a voter names without a receipt: by its tracker, or by the text of its QR code. */

import type { Client } from '../../../client/connection/client.ts'
import { type BallotName, isBallotName, parseBallotName } from '../../../client/queries/ballot-name.ts'
import { ballotIdOf } from '../../../client/queries/ballots.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { pathExists } from '../../../node/home/home.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import type { NetworkConnection } from '../../office/network/connection.ts'
import { fetchWholeModel } from '../../office/network/queries/members.ts'
import type { FoundBallot } from '../../office/voting/ballot-check.ts'

/** Says what the argument of `receipt check` is. A file can have the form of a tracker, and then wins. */
export async function classifyArgument(
  text: string,
  election: string | undefined,
): Promise<'file' | 'name' | 'tracker'> {
  if (idIn(text) !== undefined && (election !== undefined || !(await pathExists(text)))) return 'tracker'
  if (election !== undefined)
    throw usageError(
      '--election needs a tracker, which has 43 characters of base64; a receipt names its election',
    )
  return isBallotName(text) ? 'name' : 'file'
}

function idIn(tracker: string): Uint8Array | undefined {
  try {
    return ballotIdOf(tracker)
  } catch {
    return undefined
  }
}

/** Returns the ballot of a tracker or of a QR code's text. `election` is any id of the tracker's election. */
export async function findBallot(
  { client, trust }: NetworkConnection,
  text: string,
  election: string | undefined,
): Promise<FoundBallot> {
  const ballotId = idIn(text)
  if (ballotId === undefined) return requireBallotName(text, trust)
  return { uuid: await fetchElectionOfBallot(client, ballotId, election), ballotId }
}

/**
 * Returns the election whose board must be asked. A ballot names its election, and its hash is the tracker. But
 * peers can deny that they have a ballot, and only an election's board proves that it is missing.
 */
async function fetchElectionOfBallot(
  client: Client,
  ballotId: Uint8Array,
  election: string | undefined,
): Promise<string> {
  const [transaction, group] = await Promise.all([
    client.transaction(ballotId),
    election === undefined ? undefined : fetchWholeModel(client, election),
  ])
  if (transaction?.kind === 'ballot') {
    const { uuid } = transaction.ballot
    if (group === undefined || group.lineage.some((member) => member.uuid === uuid)) return uuid
    throw new OfficeError('ballot-missing', `this ballot is of election ${uuid}, and not of ${election}`)
  }

  const [only, ...others] = group?.selected ?? []
  if (only !== undefined && others.length === 0) return only.uuid
  const id = group === undefined ? "the election's id" : 'the id of one ballot paper, motion or electorate'
  throw new OfficeError(
    'ballot-missing',
    'the peers show no ballot with this tracker; compare it again. ' +
      `For a certified answer, repeat the command with --election and ${id}`,
  )
}

function requireBallotName(text: string, { networkId }: TrustRoot): BallotName {
  const name = orFail(parseBallotName(text))
  if (toHex(name.networkId) !== toHex(networkId))
    throw new OfficeError(
      'wrong-network',
      `the ballot is of network ${toHex(name.networkId)}, but the genesis file is of another one; ` +
        'use the genesis file of that network',
    )
  return name
}
