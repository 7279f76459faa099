/**
 * Gets checkpoints from a network, and gives them to homes. A stand-alone trustee or `psephos light` recovers
 * from a forged chain once it is given the true checkpoint.
 */
import { asResult } from '../../../client/error.ts'
import {
  checkpointHeadOrGenesis,
  classifyCheckpointRelation,
  lastCheckpointChangeOf,
  NO_CHANGES,
} from '../../../client/light/checkpoint.ts'
import { encodeCheckpointFile } from '../../../client/light/checkpoint-file.ts'
import { MARK_DIGITS, markOf, presentId, presentIds } from '../../../client/light/present-id.ts'
import type { Checkpoint, TrustRoot } from '../../../client/types.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { validatorsRoot } from '../../../core/ledger/state/state.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { checkpointPath, loadCheckpointRoot } from '../../../node/home/checkpoint.ts'
import { NodeError } from '../../../node/system/error.ts'
import { changeFile } from '../base/files/change-file.ts'
import { idText, indent } from '../base/format/text.ts'
import { SITE_TIMEOUT_MS } from '../base/limits.ts'
import { type NetworkConnection, withClient } from '../network/connection.ts'
import { type DictationMismatch, digitsOf, mismatchOf } from './dictation.ts'

/**
 * Checks an id that a person has heard. If it is a present id, asks these peers for its checkpoint. Returns
 * the genesis with that checkpoint, or says where the typed id differs.
 */
export async function fetchDictatedTrust(
  { genesis, networkId }: TrustRoot,
  peers: readonly string[],
  typed: string,
): Promise<{ readonly trust: TrustRoot } | { readonly mismatch: DictationMismatch }> {
  const trust = { genesis, networkId }
  const digits = digitsOf(typed)
  const mismatch = mismatchOf(typed, toHex(networkId))
  if (mismatch === undefined) return { trust }
  if ('count' in mismatch || !digits.startsWith(markOf(networkId)) || peers.length === 0) return { mismatch }

  const countHeard = (offered: Checkpoint): number => presentIds(networkId, offered).indexOf(digits) + 1
  const quiet = { warn: () => {}, signal: () => AbortSignal.timeout(SITE_TIMEOUT_MS) }
  const shown = await withClient(trust, peers, quiet, ({ client }) => client.checkpoints(countHeard))
  const checkpoint = shown.find((offered) => countHeard(offered) > 0)
  if (checkpoint !== undefined) return { trust: { ...trust, checkpoint } }
  // Name the group in the id that the person has most likely heard.
  const groups = shown.map((offered) => {
    const difference = mismatchOf(typed, toHex(presentId({ ...trust, checkpoint: offered })))
    return difference !== undefined && 'group' in difference ? difference.group : 0
  })
  return { mismatch: { group: Math.max(MARK_DIGITS / 4 + 1, ...groups) } }
}

/** Whether these validators are not those with which a client starts. */
export function hasOtherValidators(trust: TrustRoot, keys: readonly Uint8Array[]): boolean {
  return !equalBytes(validatorsRoot(keys), validatorsRoot(checkpointHeadOrGenesis(trust).validators))
}

/**
 * Returns the connection's checkpoint with the further changes that two peers show, and with the certified
 * addresses of its validators. Returns undefined if there are no such changes, or the network does not
 * answer.
 */
export async function newerCheckpoint({
  client,
}: Pick<NetworkConnection, 'client'>): Promise<Checkpoint | undefined> {
  const checkpoint = await client.newerCheckpoint()
  const floor = lastCheckpointChangeOf({ checkpoint })
  const offices = floor && (await asResult(client.genesis()))
  if (checkpoint === undefined || floor === undefined || !offices?.ok) return undefined

  const { validators }: Genesis = offices.value.at(floor.header.height + 1)
  const root = validatorsRoot(validators.map(({ publicKey }) => publicKey))
  if (!equalBytes(root, floor.header.nextValidatorsRoot)) return undefined
  return { ...checkpoint, addresses: validators.map(({ addresses }) => addresses) }
}

/**
 * Puts the checkpoint of `trust` into a home, unless the home has a sound one that is as new. Fails with
 * `checkpoint-conflict` if the two contradict each other.
 */
export async function giveCheckpoint(home: string, trust: TrustRoot): Promise<void> {
  const { networkId, checkpoint } = trust
  if (checkpoint === undefined || checkpoint.changes.length === 0) return

  const encodeIfNewer = async (): Promise<Uint8Array | undefined> => {
    const stored = await loadCheckpointRoot(home, trust).catch(ignoreError)
    const relation = classifyCheckpointRelation(checkpoint, stored?.checkpoint ?? NO_CHANGES)
    if (relation === 'conflicting')
      throw new NodeError(
        'checkpoint-conflict',
        `${checkpointPath(home)} contradicts the given checkpoint, so one is false; compare the present id ` +
          'with other institutions, and remove the false file',
      )
    return relation === 'newer' ? encodeCheckpointFile(networkId, checkpoint) : undefined
  }
  // A home that needs no change can be read-only.
  if ((await encodeIfNewer()) !== undefined)
    await changeFile(checkpointPath(home), encodeIfNewer, { mode: 0o644 })
}

/** Asks the reader to compare the present id. Returns no lines if the validators have never changed. */
export function presentIdLines(trust: TrustRoot): readonly string[] {
  if (lastCheckpointChangeOf(trust) === undefined) return []
  return [
    '',
    'The validators have changed. Compare this present id with an institution:',
    '',
    indent(idText(presentId(trust))),
  ]
}
