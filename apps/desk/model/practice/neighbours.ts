/** Casts random ballots for the voters of a practice election. The first voter's code is left to the clerk. */
import { existsSync } from 'node:fs'
import { asResult } from '../../../../client/error.ts'
import type { Member } from '../../../../client/group/member.ts'
import { assert } from '../../../../core/base/assert.ts'
import { credentialSecret, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { takesBallots } from '../../../../core/ledger/record/status.ts'
import { castRandomBallots } from '../../../office/acts/practice.ts'
import { readBytesAs } from '../../../office/base/files/read-write.ts'
import { CREDENTIALS_BYTES_MAX } from '../../../office/base/limits.ts'
import {
  type CredentialHolder,
  credentialsIn,
  readCredentials,
} from '../../../office/register/codes/credentials-file.ts'
import { FINALITY_TIMEOUT_S } from '../../limits.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { type Desk, folderOf } from '../desk.ts'
import { NEIGHBOURS_MAX } from './limits.ts'

/** Returns the voters with their codes; none if the codes are not made yet, or deleted. */
export async function loadCodeHolders({ credentials }: ElectionFolder): Promise<readonly CredentialHolder[]> {
  const path = await credentialsIn(credentials)
  return existsSync(path) ? readBytesAs(path, CREDENTIALS_BYTES_MAX, readCredentials) : []
}

/** Whether an open election has a ballot of the first voter. */
export async function hasClerkVoted(desk: Desk, member: Member): Promise<boolean> {
  const { uuid } = member
  const [clerk] = takesBallots(member) ? await loadCodeHolders(folderOf(desk, uuid)) : []
  if (!clerk) return false

  const client = await desk.network!.client()
  const standing = await asResult(
    client.voter(uuid, publicCredential(credentialSecret(uuid, clerk.credential))),
  )
  return standing.ok && standing.value.isOnRoll && standing.value.tracker !== undefined
}

/** Resolves when the ballots are final. Skips the voters who have voted or may not vote. */
export async function neighboursVote({ network }: Desk, folder: ElectionFolder): Promise<void> {
  assert(network?.isPractice === true, 'the desk casts ballots only in a practice network')
  const codes = (await loadCodeHolders(folder))
    .slice(1, 1 + NEIGHBOURS_MAX)
    .map(({ credential }) => credential)
  await castRandomBallots(await network.connection(), folder.uuid, codes, FINALITY_TIMEOUT_S)
  network.forget(folder.uuid)
}
