/** Sends the transactions that publish and sign a roll, and waits until they are final. */

import { equalBytes } from '../../../../core/base/bytes.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { createSigner } from '../../../../core/crypto/signatures.ts'
import { hasSignedRoll } from '../../../../core/ledger/changes/spares.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import { chunkCount, rollChunk } from '../../../../core/ledger/state/pending-roll.ts'
import { signTransactionBy } from '../../../../core/ledger/transactions/sign.ts'
import { withStep } from '../../../../core/ledger/transactions/steps.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { ignoring, isFailure } from '../../base/error.ts'
import { includesBytes } from '../../base/lists.ts'
import { awaitElection, type SigningSession, signAs } from '../../network/session.ts'
import { send } from '../../network/transactions.ts'
import type { RollFile } from '../../register/codes/roll.ts'
import { isAsMakerSigned } from '../../register/codes/signed-roll.ts'

type Sender = Pick<SigningSession, 'client' | 'trust' | 'key' | 'timeoutS'>

/**
 * Maximum number of roll chunks in a batch. At most two batches wait for a block, and the peers' transaction
 * pools have room for that many.
 */
const BATCH_CHUNKS = 16

/** The error codes that a registrar gets if the roll it published has disappeared from the chain. */
const LOST: readonly string[] = ['roll-unknown', 'roll-incomplete', 'not-final-in-time']

/**
 * Runs `work`, and retries if it fails because another registrar has replaced a published roll. A cheating
 * registrar can cause this by publishing a copy of our roll before we do, and then replacing the copy before
 * we sign it. The ledger limits the number of replacements, so the retries cannot go on forever.
 */
export async function despiteCopies<T>(
  { client, key: { publicKey } }: Sender,
  uuid: string,
  work: () => Promise<T>,
): Promise<T> {
  const countOthersSteps = async (): Promise<number> => {
    const { record } = await client.election(uuid)
    if (record.roll) return 0
    return sumOf(
      (record.safeguards?.rollSteps ?? []).filter((_, i) => i !== registrarSeatOf(record, publicKey)),
    )
  }

  for (let before = await countOthersSteps(); ;) {
    try {
      return await work()
    } catch (error) {
      const now = isFailure(error, ...LOST) ? await countOthersSteps() : 0
      if (now <= before) throw error
      before = now
    }
  }
}

/**
 * Publishes a roll in chunks, until the roll is complete on the chain. Sends the next batch before it waits
 * for a batch, so that validators never wait for chunks.
 */
export async function publishRoll(
  sender: Sender,
  uuid: string,
  roll: RollFile,
  onProgress?: (line: string) => void,
): Promise<void> {
  const { client, trust, key } = sender
  const { record: before } = await client.election(uuid)
  const count = chunkCount(roll)
  const signer = createSigner(key.privateKey)
  const signChunk = (index: number): Transaction => {
    const chunk = withStep(before, rollChunk(uuid, key.publicKey, roll, index))
    return signTransactionBy(trust.networkId, chunk, signer)
  }

  for (let from = 0, sent = 0; from < count; from += BATCH_CHUNKS) {
    const upTo = Math.min(from + BATCH_CHUNKS, count)
    const length = Math.min(upTo + BATCH_CHUNKS, count) - sent
    if (length > 0) {
      const chunks = tabulate(length, (i) => signChunk(sent + i))
      // An earlier, interrupted run may have sent some of them.
      const ignoreExisting = ignoring('roll-exists')
      try {
        await send(sender, chunks)
      } catch (error) {
        ignoreExisting(error)
        for (const chunk of chunks) await send(sender, [chunk]).catch(ignoreExisting)
      }
    }
    sent += length

    const isThere = (record: ElectionRecord): boolean => {
      // Any registrar may have published the whole roll.
      if (rollStatusOf(record, roll) !== undefined) return true
      const published = record.rolls.find(
        (begun) => equalBytes(begun.registrar, key.publicKey) && equalBytes(begun.hash, roll.hash),
      )
      return (published?.received ?? 0) >= upTo
    }
    await awaitElection(sender, uuid, isThere)
    onProgress?.(`roll: chunk ${upTo} of ${count} is final`)
  }
}

/** Signs a roll that is complete on the chain, and waits until the signature is final. */
export async function signRoll(
  sender: Sender,
  uuid: string,
  roll: RollFile,
  acceptsDisclosure = false,
): Promise<ElectionRecord> {
  const { publicKey } = sender.key
  const { hash: rollHash, spares, fingerprint } = roll
  const body = {
    kind: 'rollSignature',
    uuid,
    registrar: publicKey,
    rollHash,
    ...present({ spares, fingerprint }),
    ...(acceptsDisclosure && { acceptsDisclosure }),
  } as const
  const hasSigned = (record: ElectionRecord): boolean => {
    const status = rollStatusOf(record, roll)
    return status !== undefined && (status.accepted || includesBytes(status.signers, publicKey))
  }
  const { record: before } = await sender.client.election(uuid)
  if (hasSigned(before)) return before

  await send(sender, [signAs(sender, withStep(before, body))]).catch(ignoring('already-signed'))
  return (await awaitElection(sender, uuid, hasSigned)).record
}

/** The status of a published roll on the chain. */
export interface RollStatus {
  /** Whether the election has accepted the roll. */
  readonly accepted: boolean
  readonly signers: readonly Uint8Array[]
}

/**
 * Returns a roll's status on the chain, or undefined if no registrar has published the whole roll. A partly
 * published roll is ignored, because its publisher can claim any hash for it. A roll with a
 * fingerprint is signed or accepted only together with that register.
 */
export function rollStatusOf(record: ElectionRecord, file: RollFile): RollStatus | undefined {
  const { hash, fingerprint } = file
  const { roll: accepted, rolls } = record
  const isSameRegister = fingerprint === undefined || isAsMakerSigned(record, file)
  if (accepted && equalBytes(accepted.hash, hash))
    return isSameRegister ? { accepted: true, signers: accepted.signers } : undefined
  const complete = rolls.find((roll) => equalBytes(roll.hash, hash) && roll.received === roll.chunks)
  // All signatures under a maker's roll name what the maker's names.
  const signers = complete?.signers.filter((signer) =>
    provisionsOf(record).maker ? isSameRegister : hasSignedRoll(record, signer, hash, file.spares),
  )
  return signers && { accepted: false, signers }
}
