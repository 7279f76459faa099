/**
 * An invitation tells a clerk or an institution how to find a network. It holds no secret and gives no
 * office. Anybody can write one, so its reader compares the network's present id by telephone. The id covers
 * only the genesis file and the checkpoint; the addresses are hints until the network has certified them.
 */

import * as z from 'zod'
import { utf8 } from '../../../core/base/bytes.ts'
import { compact, sortDescending, unique } from '../../../core/base/lists.ts'
import { type CodedError, ok, type Result, unwrap } from '../../../core/base/result.ts'
import { jsonFileText } from '../../../core/base/text.ts'
import { unicodeJson } from '../../../core/base/unicode.ts'
import { parseGenesis } from '../../../core/ledger/genesis.ts'
import { isWebAddress, normaliseWebAddress } from '../../../network/http/requests.ts'
import { listValidatorPageUrls } from '../../../network/page-addresses.ts'
import { MAX_ADDRESS_LENGTH } from '../../../node/home/limits.ts'
import { say } from '../base/diagnostics/message.ts'
import { refusal } from '../base/diagnostics/refusal.ts'
import { INVITATION_BYTES_MAX, INVITATION_PEERS_MAX } from '../base/limits.ts'
import { genesisPeers } from '../network/connection.ts'

export interface Invitation {
  /** The genesis file, byte for byte. */
  readonly genesis: Uint8Array
  /** The address of the voters' page of the inviting institution. */
  readonly page?: string | undefined
  /** Multiaddrs of the current validators. */
  readonly peers: readonly string[]
}

const FORMAT = 'psephos/invitation/1'
const ADDRESS = z.string().max(MAX_ADDRESS_LENGTH)
const INVITATION = z.strictObject({
  format: z.literal(FORMAT),
  page: ADDRESS.optional(),
  peers: z.array(ADDRESS.startsWith('/')).max(INVITATION_PEERS_MAX),
  genesis: z.string(),
})

export function encodeInvitation({ genesis, page, peers }: Invitation): Uint8Array {
  const fields = { format: FORMAT, page, peers, genesis: new TextDecoder().decode(genesis) }
  return utf8(jsonFileText(fields))
}

export function decodeInvitation(file: Uint8Array): Result<Invitation, CodedError<'invitation-invalid'>> {
  const parsed = INVITATION.safeParse(file.length > INVITATION_BYTES_MAX ? undefined : unicodeJson(file))
  if (!parsed.success) return refusal('invitation-invalid', say.invitation.damaged)

  const { page, peers } = parsed.data
  const genesis = utf8(parsed.data.genesis)
  const checked = parseGenesis(genesis)
  if (!checked.ok)
    return refusal('invitation-invalid', say.invitation.badGenesis({ detail: checked.error.detail }))
  return ok({ genesis, page, peers })
}

/** Lists the addresses at which the reader of an invitation can look for the network. */
export function invitationPeers({ genesis, page, peers }: Invitation): readonly string[] {
  const founding = unwrap(parseGenesis(genesis))
  const named = normaliseWebAddress(page ?? '')
  const founders = [...listValidatorPageUrls(founding.validators), ...genesisPeers(founding)]
  // Try web addresses first, because the firewalls of offices often block other ports.
  return sortDescending(unique([...founders, ...compact([named]), ...peers]), (item) =>
    Number(isWebAddress(item)),
  )
}
