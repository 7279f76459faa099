/**
 * Limits what `psephos verify` vouches for. Former validators can sign any chain that begins with their time in
 * office, with or without changes of validators. So a change counts only if the user's checkpoint lists it. A
 * chain that hides a change cannot be recognised, so the verdict names the validators on whom it rests.
 */

import { checkpointHeadOrGenesis, lastCheckpointChangeOf } from '../../../client/light/checkpoint.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../client/types.ts'
import { listText } from '../../../core/base/text.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { OfficeError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { hasOtherValidators } from '../../office/founding/checkpoint.ts'
import { withNetwork } from '../connect.ts'

/** Fails with `checkpoint-needed` if validators have signed this height who are in none of the user's files. */
export function requireKnownValidators(trust: TrustRoot, offices: CertifiedGenesis, height: number): void {
  const keys = offices.at(height).validators.map(({ publicKey }) => publicKey)
  if (height <= checkpointHeadOrGenesis(trust).height || !hasOtherValidators(trust, keys)) return

  const known = lastCheckpointChangeOf(trust) === undefined ? 'the genesis file' : 'your checkpoint'
  throw new OfficeError(
    'checkpoint-needed',
    `nothing was verified, because the validators have changed since ${known}, and the former ones could have ` +
      'forged all that follows. Get the current checkpoint.json from the pages of an institution that you trust. ' +
      'Put it beside the genesis file, or name it with --checkpoint FILE',
  )
}

/** Like {@link withNetwork}, but fails unless the user's files name the present validators. */
export const withKnownValidators: typeof withNetwork = (options, prompter, use) =>
  withNetwork(options, prompter, async (connection) => {
    const offices = await connection.client.genesis()
    requireKnownValidators(connection.trust, offices, offices.height)
    return use(connection)
  })

/** Names the validators on whom a verdict rests, if the user knows of no later ones. */
export function describePresentValidators({ validators }: Genesis): string {
  return (
    `This holds if the validators are still ${listText(validators.map(({ name }) => oneLine(name)))}. ` +
    'If the network has others by now, repeat the command with its current checkpoint.json.'
  )
}

/** Says on which validators a declaration of this height rests. */
export function describeSigners(trust: TrustRoot, offices: CertifiedGenesis, height: number): string {
  if (height > checkpointHeadOrGenesis(trust).height) return describePresentValidators(offices.at(height))
  return (
    'The validators have changed since. The former ones could have signed this later, with their old keys. ' +
    'To rule that out, verify the election by its id.'
  )
}
