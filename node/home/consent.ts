/**
 * Carries the operator's consent to a running validator that cannot prove that it has the last block. The node
 * describes its wait in `data/copy-wait`, with a random name for this run and this block.
 * `psephos repair --confirm-block` writes that name to `data/consent`. So only the home's owner can consent,
 * and a consent is worthless on an old disk, or after news of a further block.
 */

import * as z from 'zod'
import { fromJson, fromUtf8, utf8 } from '../../core/base/bytes.ts'
import { closingOf } from '../../core/ledger/record/course.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import { elections, type State } from '../../core/ledger/state/state.ts'
import { systemFiles } from '../../storage/files.ts'
import type { DurableFiles } from '../../storage/types.ts'
import { encodeJsonFile } from '../system/files/json-files.ts'
import { type DataPaths, dataPaths } from './home.ts'
import { MAX_MARK_BYTES, MAX_NAMED_ELECTIONS } from './limits.ts'

const ELECTION = z.object({ uuid: z.string(), name: z.string(), ballots: z.number(), hasClosed: z.boolean() })

/** An election that took ballots at the chain's last block, or was about to. `hasClosed` is by the clock. */
export interface LiveElection {
  readonly uuid: string
  readonly name: string
  readonly ballots: number
  readonly hasClosed: boolean
}

export interface ConsentWait {
  readonly run: string
  /** The addresses of the live copies that have not confirmed the chain. */
  readonly copies: readonly string[]
  /** The addresses of the copies that were behind this disk, although they may have caught up since. */
  readonly lagged: readonly string[]
  /** The height, time and name of the node's last block. */
  readonly height: number
  readonly time: number
  readonly block: string
  /** The names of the other validators. */
  readonly validators: readonly string[]
  /** The last block that is known to have been final, if the chain lacks it. */
  readonly lostUpTo?: number | undefined
  readonly elections: readonly LiveElection[]
  /** Whether the consent leaves the trustee without a mark. */
  readonly keepsTrustee?: boolean | undefined
}

const NAMES = z.array(z.string())
const WAIT = z.object({
  run: z.string(),
  copies: NAMES,
  lagged: NAMES,
  height: z.number(),
  time: z.number(),
  block: z.string(),
  validators: NAMES,
  lostUpTo: z.number().optional(),
  elections: z.array(ELECTION),
  keepsTrustee: z.boolean().optional(),
})

/** Returns what the file of a consent holds. */
function consentTokenOf({ run, validators }: ConsentWait): string {
  return validators.length === 0 ? run : `${run} confirmed`
}

/** Returns the name by which operators compare a block: its height, and the start of its id. */
export function formatShortBlockName(height: number, blockId: string): string {
  return `${height}-${blockId.slice(0, 8)}`
}

export function listElectionsTakingBallots(state: State, now: number): readonly LiveElection[] {
  return elections(state)
    .filter((record) => ['frozen', 'open', 'on-hold'].includes(statusOf(record)))
    .slice(0, MAX_NAMED_ELECTIONS)
    .map((record) => {
      const { uuid, name } = record.draft
      return { uuid, name, ballots: record.ballots, hasClosed: closingOf(record) <= now }
    })
}

export class OperatorConsent {
  readonly #paths: DataPaths
  readonly #files: DurableFiles

  constructor(home: string, files: DurableFiles = systemFiles) {
    this.#paths = dataPaths(home)
    this.#files = files
  }

  /** Loads the wait of the running node, or the one that its last run did not end. */
  async loadRequest(): Promise<ConsentWait | undefined> {
    const bytes = await this.#files.read(this.#paths.copyWait, MAX_MARK_BYTES)
    return bytes && WAIT.safeParse(fromJson(bytes)).data
  }

  saveRequest(wait: ConsentWait): Promise<void> {
    return this.#files.replace(this.#paths.copyWait, encodeJsonFile(wait))
  }

  async removeRequestAndConsent(): Promise<void> {
    await this.#files.remove(this.#paths.copyWait)
    await this.#files.remove(this.#paths.consent)
  }

  confirmLastBlock(wait: ConsentWait): Promise<void> {
    return this.#files.replace(this.#paths.consent, utf8(consentTokenOf(wait)))
  }

  async isLastBlockConfirmed(wait: ConsentWait): Promise<boolean> {
    const bytes = await this.#files.read(this.#paths.consent, MAX_MARK_BYTES)
    return bytes !== undefined && fromUtf8(bytes) === consentTokenOf(wait)
  }
}
