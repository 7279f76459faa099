/**
 * Computes shuffles and decryptions that a trustee publishes in several transactions ("parts") because of
 * their size. The work runs in the background, one job at a time for each administrator, and its results are
 * kept only in memory. After a restart the trustee computes the shuffle or decryption again, and publishes it
 * from the first part. The ledger allows a trustee to start over in this way.
 */

import { assert } from '../../../core/base/assert.ts'
import { concatAll, equalBytes, toBigEndian } from '../../../core/base/bytes.ts'
import { ok, type Result } from '../../../core/base/result.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { CIPHERTEXT_BYTES } from '../../../core/election/mixnet/record-list.ts'
import { MAX_MIXING_PART_BYTES } from '../../../core/ledger/limits.ts'
import type { MixJob } from '../../../core/ledger/mixing/mix.ts'
import {
  type Announcement,
  announcementOf,
  splitMixing,
  splitProvedDecryption,
} from '../../../core/ledger/mixing/mixing-work.ts'
import { type FlatRows, flatRows } from '../../../core/ledger/mixing/mixnet.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { Unsigned } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type {
  ElectionRecord,
  ElectionWithCeremony,
  Publication,
  ReviewedWork,
} from '../../../core/ledger/types.ts'
import { PIECES_AT_ONCE } from '../../chain/limits.ts'
import type { Mixer } from '../../chain/verifier/verifier.ts'
import { MAX_TRUSTEE_LANES, TRUSTEE_RETRY_MS } from '../../safety/limits.ts'
import type { TrusteeDuty } from '../../safety/view-hashes.ts'
import { JobLanes } from '../../system/job-lanes.ts'
import type { Logger } from '../../system/log/logger.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { DutyRejection } from '../trustee-port.ts'
import { deriveDecryptionKey, type TrusteeIdentity } from './transactions.ts'

type Part = Unsigned<TransactionOf<'mixingPart'>>

interface Subject {
  readonly uuid: string
  readonly administrator: string
  /** Whether validators review the count (`core/ledger/mixing/review.ts`). */
  readonly isReviewed?: boolean
}

interface Work {
  readonly abort: AbortController
  output?: Uint8Array
  parts?: readonly Part[]
  /** The pieces of the latest announcement, if validators review the count. */
  announced?: Announcement
  retryAt?: number
}

interface Dependencies {
  readonly mixer: Mixer
  readonly clock: Pick<Clock, 'monotonic'>
  /** Called when a shuffle or decryption is ready, with the election's administrator. */
  readonly onChange: (administrator: string) => void
}

export class MixnetPublications {
  readonly #publicKey: Uint8Array
  readonly #dependencies: Dependencies
  readonly #works = new Map<string, Work>()
  readonly #lanes = new JobLanes(MAX_TRUSTEE_LANES)

  constructor(publicKey: Uint8Array, dependencies: Dependencies) {
    this.#publicKey = publicKey
    this.#dependencies = dependencies
  }

  /**
   * Whether the shuffle or decryption with this key is running, is done, or has failed and must wait before a
   * retry. In all three cases the caller must not start it again.
   */
  hasJob(key: string): boolean {
    const work = this.#works.get(key)
    return (
      work !== undefined && this.#dependencies.clock.monotonic() < (work.retryAt ?? Number.POSITIVE_INFINITY)
    )
  }

  isRunning(key: string): boolean {
    const work = this.#works.get(key)
    return work !== undefined && (work.output ?? work.parts ?? work.retryAt) === undefined
  }

  startJob(key: string, { uuid, administrator, isReviewed }: Subject, job: MixJob, logger: Logger): void {
    const { mixer, clock, onChange } = this.#dependencies
    const work: Work = { abort: new AbortController() }
    const { signal } = work.abort
    this.#works.set(key, work)

    const ballots = (flatRows(job.rows)[0]?.length ?? 0) / CIPHERTEXT_BYTES
    void this.#lanes.run(administrator, async () => {
      if (signal.aborted) return

      const startedAt = clock.monotonic()
      logger.info('trustee: begins its part in the mixnet', { ballots })
      try {
        const output = await mixer(job, signal)
        const split = job.kind === 'proved-decryption' ? splitProvedDecryption : splitMixing
        if (isReviewed) work.output = output
        else work.parts = split(uuid, this.#publicKey, output)

        const parts = work.parts?.length ?? Math.ceil(output.length / MAX_MIXING_PART_BYTES)
        const tookMs = Math.round(clock.monotonic() - startedAt)
        logger.info('trustee: publishes its part in the mixnet', { parts, tookMs })
        onChange(administrator)
      } catch (error) {
        if (signal.aborted) return
        work.retryAt = clock.monotonic() + TRUSTEE_RETRY_MS
        logger.error('trustee: its part in the mixnet failed; tries again', { reason: reasonOf(error) })
      }
    })
  }

  /** Returns the next part of a shuffle or decryption to publish, or undefined while it is being computed. */
  findNextPart(key: string, before: Publication | undefined): Part | undefined {
    const parts = this.#works.get(key)?.parts
    const isContinued =
      before !== undefined && parts?.[0] !== undefined && equalBytes(before.hash, parts[0].hash)
    return parts?.[isContinued ? before.parts : 0]
  }

  /** Returns the part that announces work for review, or undefined while the work is being computed. */
  buildOutputAnnouncement(key: string, { record, ceremony }: ElectionWithCeremony): Part | undefined {
    const work = this.#works.get(key)
    if (work?.output === undefined) return undefined
    work.announced = announcementOf(record, ceremony, this.#publicKey, work.output)
    return work.announced.part
  }

  /** Returns the next pieces to publish, or undefined if the record lacks the announcement of this work. */
  findMissingAnnouncedPieces(key: string, { review }: ElectionRecord): Announcement['pieces'] | undefined {
    const announced = this.#works.get(key)?.announced
    const isAnnouncedWork = ({ pieces, owner }: ReviewedWork): boolean =>
      owner === announced?.pieces[0]?.owner && equalBytes(concatAll(pieces), announced.part.content)
    const missing = review?.arriving.find(isAnnouncedWork)?.missing
    return missing?.slice(0, PIECES_AT_ONCE).flatMap((index) => announced?.pieces[index] ?? [])
  }

  /** Stops and forgets each shuffle or decryption whose key is not in `keys`. */
  retainOnly(keys: ReadonlySet<string>): void {
    for (const [key, { abort }] of this.#works) {
      if (keys.has(key)) continue
      abort.abort()
      this.#works.delete(key)
    }
  }

  async stop(): Promise<void> {
    this.retainOnly(new Set())
    await this.#lanes.waitUntilIdle()
  }
}

/** Creates the mixer's job that shuffles or decrypts these ciphertexts. */
export async function createMixJob(
  actor: TrusteeIdentity,
  duty: TrusteeDuty,
  election: ElectionWithCeremony,
  rows: FlatRows,
): Promise<Result<MixJob, DutyRejection>> {
  const { record } = election
  const json = electionOf(record)?.json
  assert(json !== undefined && record.tally !== undefined, 'a closed election was opened and has a tally')
  if (duty.kind === 'shuffle') return ok({ kind: 'shuffle', election: json, rows })

  const key = await deriveDecryptionKey(actor, duty, election)
  if (!key.ok) return key
  const unreviewedKind = applies('factorProofs', record) ? 'proved-decryption' : 'decryption'
  return ok({
    kind: record.review === undefined ? unreviewedKind : 'reviewed-decryption',
    election: json,
    rows,
    tally: record.tally,
    key: toBigEndian(key.value, 32),
  })
}
