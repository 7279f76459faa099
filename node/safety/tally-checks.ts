/**
 * Checks tallies in the background through the `GateBoard`, and keeps the result of the latest check for
 * each election.
 */

import { toHex } from '../../core/base/bytes.ts'
import { ok, refuse } from '../../core/base/result.ts'
import { reasonOf } from '../../core/base/text.ts'
import type { FlatRows } from '../../core/ledger/mixing/mixnet.ts'
import { isCountHeld, mayHoldCount } from '../../core/ledger/trustee/held-count.ts'
import type { ElectionWithCeremony } from '../../core/ledger/types.ts'
import { JobLanes } from '../system/job-lanes.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Clock } from '../system/time/clock.ts'
import type { GateBoard } from './gate-board.ts'
import { MAX_TRUSTEE_LANES, RECOUNT_PROGRESS_MS, TRUSTEE_RETRY_MS } from './limits.ts'
import { hashTallyCheckInputs } from './view-hashes.ts'

interface Dependencies {
  readonly clock: Clock
  readonly board: Pick<GateBoard, 'checkTally' | 'loadWeightFacts'>
  readonly logger: Logger
  /** Called when a check has found a tally to be correct, with the election's administrator. */
  readonly onChange: (administrator: string) => void
  readonly logOnce: (
    uuid: string,
    level: 'warn' | 'error',
    message: string,
    fields: { reason: string },
  ) => void
}

interface Check {
  /** The hash of the checked data (`view-hashes.ts`). The check's result holds only for this hash. */
  readonly view: string
  readonly abort: AbortController
  rows?: FlatRows
  /** Set together with `rows`. */
  isDisclosure?: boolean
  retryAt?: number
}

export class TallyChecks {
  readonly #networkId: Uint8Array
  readonly #dependencies: Dependencies
  /** The checks, keyed by election uuid. */
  readonly #checks = new Map<string, Check>()
  /** Runs each administrator's checks one at a time, because a check may have to verify 100,000 ballots. */
  readonly #lanes = new JobLanes(MAX_TRUSTEE_LANES)
  #isStopped = false

  constructor(networkId: Uint8Array, dependencies: Dependencies) {
    this.#networkId = networkId
    this.#dependencies = dependencies
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.retainOnly([])
    await this.#lanes.waitUntilIdle()
  }

  /** Stops and forgets all checks except those of the given elections' current tallies. */
  retainOnly(elections: readonly ElectionWithCeremony[]): void {
    const views = new Set(elections.map((election) => hashTallyCheckInputs(this.#networkId, election)))
    for (const [uuid, { view, abort }] of this.#checks) {
      if (views.has(view)) continue
      abort.abort()
      this.#checks.delete(uuid)
    }
  }

  /**
   * Returns the ciphertexts after the latest shuffle, if the tally and all shuffles are verified. Otherwise
   * starts the verification in the background, and returns undefined.
   */
  pollVerifiedCiphertexts(election: ElectionWithCeremony): FlatRows | undefined {
    if (this.#isStopped) return undefined

    const { uuid } = election.record.draft
    const view = hashTallyCheckInputs(this.#networkId, election)
    const known = this.#checks.get(uuid)
    const now = this.#dependencies.clock.monotonic()
    if (known?.view === view && now < (known.retryAt ?? Number.POSITIVE_INFINITY)) return known.rows

    known?.abort.abort()
    const check = { view, abort: new AbortController() }
    this.#checks.set(uuid, check)
    void this.#lanes.run(toHex(election.record.administrator), () => this.#runCheck(election, check))
    return undefined
  }

  /** Whether the count of a verified tally is a disclosure that the registrars have not accepted. */
  isDisclosure(uuid: string): boolean {
    return this.#checks.get(uuid)?.isDisclosure ?? true
  }

  async #checkSecrecy({ record }: ElectionWithCeremony): Promise<boolean> {
    if (!mayHoldCount(record)) return false
    const facts = await this.#dependencies.board.loadWeightFacts?.(record)
    return facts === undefined || isCountHeld(record, facts)
  }

  async #runCheck(election: ElectionWithCeremony, check: Check): Promise<void> {
    const { signal } = check.abort
    if (signal.aborted) return

    const { clock, board, logger, onChange, logOnce } = this.#dependencies
    const { draft, ballots: totalBallots } = election.record
    let loggedAt = clock.monotonic()
    const onProgress = (ballots: number): void => {
      if (clock.monotonic() - loggedAt < RECOUNT_PROGRESS_MS) return
      loggedAt = clock.monotonic()
      const fields = { election: draft.uuid, ballots, of: totalBallots }
      logger.info('trustee: verifies the ballots before it decrypts the tally', fields)
    }

    const checked = await board
      .checkTally(election, { signal, onProgress })
      .then(async (tally) =>
        tally.ok ? ok({ rows: tally.value, isHeld: await this.#checkSecrecy(election) }) : tally,
      )
      .catch((error: unknown) => refuse('later', reasonOf(error)))
    if (signal.aborted) return

    if (checked.ok) {
      check.rows = checked.value.rows
      check.isDisclosure = checked.value.isHeld
      return onChange(toHex(election.record.administrator))
    }

    const { code, detail: reason } = checked.error
    if (code === 'later') {
      check.retryAt = clock.monotonic() + TRUSTEE_RETRY_MS
      logOnce(draft.uuid, 'warn', 'trustee: cannot verify the ballots yet and tries again', { reason })
    } else
      logOnce(draft.uuid, 'error', 'trustee: refuses to decrypt a certified tally that is wrong', { reason })
  }
}
