/**
 * Ensures that a trustee accepts only one draft for each election, and answers each step of a key ceremony
 * (DKG) only once (T24). Each answer is recorded on disk before it is sent.
 *
 * The trustee's secrets depend on the draft and on the ceremony's members (`../trustee-secrets.ts`). So even
 * without this record, the trustee uses different secrets in a forged ceremony than in the real one. The
 * record is still needed for complaints, because a complaint reveals a share from the real ceremony. A
 * trustee either complains or publishes its key share, never both. It never complains after the election has
 * opened according to this machine's clock.
 *
 * Older releases made secrets that do not depend on the draft. For an election with such secrets, the trustee
 * sticks to the first draft that it sees after the upgrade. Sending shares (a "dealing") or a complaint could
 * reveal these secrets, and the older release kept no record of what it had already sent. So the trustee
 * sends a dealing or complaint only if its own daemon has executed the chain, or if its operator allows it.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { LruMap } from '../../../core/base/lru-map.ts'
import { ok, type Result, refuse } from '../../../core/base/result.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { isDraft } from '../../../core/ledger/record/status.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord, ElectionWithCeremony } from '../../../core/ledger/types.ts'
import type { DecryptionGate } from '../../safety/decryption-gate.ts'
import type { GateBoard } from '../../safety/gate-board.ts'
import { MAX_TRUSTEE_LANES } from '../../safety/limits.ts'
import type { CeremonyRecord, DecryptionRecords } from '../../safety/trustee-decryptions.ts'
import { hashCeremonyStepInputs, hashDraft, type TrusteeDuty } from '../../safety/view-hashes.ts'
import { JobLanes } from '../../system/job-lanes.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { DutyRejection, DutyResult } from '../trustee-port.ts'
import { deriveCeremonyFileNumber, deriveTrusteePublicKey } from '../trustee-secrets.ts'
import { deriveCeremonySecrets } from './dkg-secrets.ts'
import { MAX_ENDED_CEREMONIES } from './limits.ts'
import type { TrusteeIdentity } from './transactions.ts'

interface Dependencies {
  readonly clock: Pick<Clock, 'now'>
  readonly board: Pick<GateBoard, 'isExecuted'>
  readonly decryptions: DecryptionRecords
  readonly gate: Pick<DecryptionGate, 'mayUseLegacySecrets'>
}

type Verdict = Result<void, DutyRejection>

export class DkgGuard {
  readonly #actor: TrusteeIdentity
  readonly #dependencies: Dependencies
  readonly #publicKey: Uint8Array
  /** The hashes of the drafts whose ceremony is recorded as finished. */
  readonly #endedDrafts = new LruMap<true>(MAX_ENDED_CEREMONIES)
  /** The hashes of the finished ceremonies in which this trustee's published keys match its seed. */
  readonly #ownCeremonies = new LruMap<true>(MAX_ENDED_CEREMONIES)
  /** Serialises access to each record file, so that reading and rewriting a file is atomic. */
  readonly #files = new JobLanes(MAX_TRUSTEE_LANES)

  constructor(actor: TrusteeIdentity, dependencies: Dependencies) {
    this.#actor = actor
    this.#dependencies = dependencies
    this.#publicKey = deriveTrusteePublicKey(actor.seed)
  }

  /**
   * Records an election's draft, and whether its ceremony is over. Refuses if a different draft is already
   * recorded for the election.
   */
  async recordDraft(record: ElectionRecord): Promise<Verdict> {
    if (isDraft(record)) return await this.#updateCeremonyRecord(record, ok)

    const hash = toHex(hashDraft(this.#actor.networkId, record))
    if (this.#endedDrafts.has(hash)) return ok(undefined)
    const recorded = await this.#updateCeremonyRecord(record, (known) =>
      ok({ ...known, isEnded: true, steps: {} }),
    )
    if (recorded.ok) this.#endedDrafts.set(hash, true)
    return recorded
  }

  /** Refuses a shuffle or decryption unless the trustee's key was made for the draft in `election`. */
  async admitDraft(index: number, election: ElectionWithCeremony): Promise<Verdict> {
    const view = hashCeremonyStepInputs(this.#actor.networkId, 'decryption', election)
    const secrets = this.#ownCeremonies.has(view)
      ? undefined
      : deriveCeremonySecrets(this.#actor, index, election)
    if (secrets?.ok === false) return secrets

    this.#ownCeremonies.set(view, true)
    return await this.recordDraft(election.record)
  }

  /**
   * Records the trustee's transaction for a step of a key ceremony, and returns the transaction if it may be
   * sent. Returns undefined if the trustee needs the operator's permission first.
   */
  async recordCeremonyTransaction(
    duty: TrusteeDuty,
    election: ElectionWithCeremony,
    answer: Transaction,
  ): Promise<DutyResult | undefined> {
    const { record, ceremony } = election
    const isComplaint = answer.kind === 'ceremonyComplaint'
    if (isComplaint && this.#dependencies.clock.now() >= record.draft.opensAt)
      return refuse('refused', 'a share is bad, but the election has opened by the clock of this machine')

    const view = hashCeremonyStepInputs(this.#actor.networkId, duty.kind, election)
    const mayReveal = isComplaint || answer.kind === 'ceremonyDealing'
    const secrets = mayReveal ? deriveCeremonySecrets(this.#actor, duty.index, election) : undefined
    const isEarlier = secrets?.ok === true && secrets.value.isEarlier[isComplaint ? 'keys' : 'secret']

    const recorded = await this.#updateCeremonyRecord(record, async (known) => {
      const next = recordCeremonyStep(known, ceremony.attempt, duty.kind, view)
      return next.ok && isEarlier ? await this.#checkLegacySecretsAllowed(record, view, next.value) : next
    })
    if (recorded.ok) return ok(answer)
    return recorded === WAITS ? undefined : recorded
  }

  async #checkLegacySecretsAllowed(
    record: ElectionRecord,
    view: string,
    next: CeremonyRecord,
  ): Promise<Result<CeremonyRecord, DutyRejection>> {
    const { board, decryptions, gate } = this.#dependencies
    if ((await decryptions.loadDecryption({ ...next, kind: 'tally' })) !== undefined) return ENDED
    const isOwnChain =
      board.isExecuted?.(record.draft.uuid) && (await decryptions.loadRestoredAt()) === undefined
    return isOwnChain || (await gate.mayUseLegacySecrets(record, view)) ? ok(next) : WAITS
  }

  /**
   * Updates the stored record of this trustee's answers in an election's ceremony. Refuses if a different
   * draft is recorded for the election.
   */
  async #updateCeremonyRecord(
    record: ElectionRecord,
    change: (
      known: CeremonyRecord,
    ) => Result<CeremonyRecord, DutyRejection> | Promise<Result<CeremonyRecord, DutyRejection>>,
  ): Promise<Verdict> {
    const { decryptions } = this.#dependencies
    const { networkId, seed } = this.#actor
    const { uuid } = record.draft
    const subject = { network: toHex(networkId), election: uuid, trustee: toHex(this.#publicKey) }
    const [file, draft] = [deriveCeremonyFileNumber(seed, uuid), toHex(hashDraft(networkId, record))]

    try {
      return await this.#files.run(String(file), async () => {
        const known = (await decryptions.loadCeremonyRecord(file, subject)) ?? {
          ...subject,
          draft,
          attempt: 0,
          steps: {},
        }
        if (known.draft !== draft)
          return refuse(
            'refused',
            `it knows this election with the draft ${known.draft}, and is shown ${draft}`,
          )

        const next = await change(known)
        if (!next.ok) return next
        await decryptions.saveCeremonyRecord(file, next.value)
        return ok(undefined)
      })
    } catch (error) {
      return refuse('later', `cannot use the record of ceremonies: ${reasonOf(error)}`)
    }
  }
}

function recordCeremonyStep(
  known: CeremonyRecord,
  attempt: number,
  step: TrusteeDuty['kind'],
  view: string,
): Result<CeremonyRecord, DutyRejection> {
  if (known.isEnded) return ENDED
  if (attempt < known.attempt)
    return refuse('refused', `it has answered attempt ${known.attempt}, and is shown attempt ${attempt}`)

  const steps = attempt === known.attempt ? known.steps : {}
  if ((steps[step] ?? view) !== view)
    return refuse('refused', 'it has answered this step, and is now shown other members or other parts')
  return ok({ ...known, attempt, steps: { ...steps, [step]: view } })
}

const ENDED = refuse('refused', 'the key ceremony of this election is over, and it is shown another one')
const WAITS = refuse('later', 'it waits for the operator')
