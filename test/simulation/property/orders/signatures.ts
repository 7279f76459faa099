/** Makes the transactions that a registrar sends, in the form of the poll's protocol version. */
import { toHex } from '../../../../core/base/bytes.ts'
import { SIGNATURE_BYTES } from '../../../../core/crypto/signatures.ts'
import { isPlanChange } from '../../../../core/ledger/record/changes-ssz.ts'
import { requestId } from '../../../../core/ledger/record/requests-ssz.ts'
import { releaseFigures, resultFigures } from '../../../../core/ledger/requests/figures.ts'
import { resolveUnstrikeAct } from '../../../../core/ledger/requests/unstrike.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { Act, PaperTotals, Request } from '../../../../core/ledger/types.ts'
import { credentialOf } from '../../../support/ledger/changes.ts'
import { hideIfNeeded, openIfLast } from '../../../support/ledger/hidden-totals.ts'
import { keyOf, strikeStepOf } from '../../../support/ledger/ledger-builders.ts'
import { findOrCreateRequestToSign } from '../../../support/ledger/request-to-sign.ts'
import { FIRST_NEWCOMER, type ModelSignature, type ModelSubject } from './model.ts'
import { type OrderWorld, recordIn, type SentTransaction } from './network.ts'
import { atHour, CLOSING_HOUR, CODES, ELECTORATES, LATER_HOUR, type TestElectorate } from './poll.ts'

const DAY_MS = 86_400_000
const [ANN, SPARE] = [credentialOf(CODES.ann), credentialOf(CODES.spare)]
/** Blocks are told that all signatures are verified. */
const signature = new Uint8Array(SIGNATURE_BYTES)

export const registrarKey = (number: number): Uint8Array => keyOf(`registrar ${number}`)

/** Returns the totals of paper ballots that all say No. */
function paperTotals(ballots: number): PaperTotals {
  const weight = BigInt(ballots)
  return { ballots, counts: [[0n, weight]], details: { weight, invalid: [0n], numbers: [[]] } }
}

/** Returns the act of a subject in one electorate; undefined if the subject does not name that electorate. */
function actOf(
  world: OrderWorld,
  subject: ModelSubject,
  signer: number,
  electorate: TestElectorate,
): Act | undefined {
  const record = recordIn(world, electorate)
  const inHarbour = (act: Act): Act | undefined => (electorate === 'Harbour' ? act : undefined)
  switch (subject) {
    case 'cancellation':
      return { kind: 'cancel' }
    case 'later closing':
      return inHarbour({ kind: 'move', from: atHour(CLOSING_HOUR), to: atHour(LATER_HOUR) })
    case 'new code':
      return inHarbour({ kind: 'replace', credential: ANN, spare: SPARE })
    case 'strike':
    case 'strike by the spare code': {
      const step = strikeStepOf(world, record.draft.uuid, `registrar ${signer}`)
      return inHarbour({ kind: 'strike', voters: [subject === 'strike' ? ANN : SPARE], step })
    }
    case 'taking back':
      return inHarbour(resolveUnstrikeAct(record, [ANN]))
    case 'totals':
      return inHarbour({ kind: 'totals', totals: paperTotals(1) })
    case 'totals of Hill':
      return electorate === 'Hill' ? { kind: 'totals', totals: paperTotals(0) } : undefined
    case 'release':
      return { kind: 'release', figures: releaseFigures(record) }
    case 'declaration':
      return record.phase === 'abandoned'
        ? undefined
        : { kind: 'declare', figures: resultFigures(record), lots: [] }
    case 'succession': {
      const [leaving] = world.model.removed
      if (leaving === undefined) return undefined
      const joining = registrarKey(FIRST_NEWCOMER)
      return { kind: 'succeed', office: 'registrar', leaving: registrarKey(leaving), joining }
    }
  }
}

function termsAt({ state: { head } }: OrderWorld): Omit<Request, 'parts'> {
  return { reason: 'The board has decided so', expiresAt: head.time - (head.time % DAY_MS) + 3 * DAY_MS }
}

/**
 * Signs a subject as the office does: for the present figures, and under a request that waits, if any does.
 */
export function signing(
  world: OrderWorld,
  subject: ModelSubject,
  signer: number,
): readonly SentTransaction[] {
  const parts = ELECTORATES.flatMap((electorate) => {
    const act = actOf(world, subject, signer, electorate)
    return act === undefined ? [] : [{ uuid: world.poll.uuids[electorate], act }]
  })
  if (parts.length === 0) return []
  const terms = termsAt(world)
  const records = parts.map(({ uuid }) => electionRecord(world.state, uuid)!)
  const requests =
    world.poll.version < 5
      ? parts.map((part) => ({ ...terms, parts: [part] }))
      : [findOrCreateRequestToSign(records, { ...terms, parts }, registrarKey(signer), world.state.head.time)]
  return requests.flatMap((request) => {
    const { kind } = request.parts[0]!.act
    const effects = ELECTORATES.filter((one) =>
      request.parts.some(({ uuid }) => uuid === world.poll.uuids[one]),
    ).map((one) => `${kind === 'strike' || kind === 'totals' ? kind : subject} in ${one}`)
    const id = kind === 'strike' ? 'strike' : toHex(requestId(request))
    return sent(world, { signer, subject, id, request, effects, isRetraction: false })
  })
}

export function retracting(world: OrderWorld, signed: ModelSignature): readonly SentTransaction[] {
  const { subject, signer, id } = signed
  // The retraction of a strike names the signer's present step.
  const { request } = id === 'strike' ? signing(world, subject, signer)[0]!.signature! : signed
  return sent(world, { ...signed, request, isRetraction: true })
}

/** Returns a registrar's signature under totals that differ from those of `signing`. */
export function correcting(world: OrderWorld, signer: number): readonly SentTransaction[] {
  const act = { kind: 'totals', totals: paperTotals(2) } as const
  return Object.values(world.poll.uuids).flatMap((uuid) => {
    const parts = [{ uuid, act: hideIfNeeded(electionRecord(world.state, uuid), act, world.state.head.time) }]
    const request = { ...termsAt(world), parts }
    return sent(world, { signer, subject: 'totals', id: uuid, request, effects: [], isRetraction: false })
  })
}

function sent(world: OrderWorld, signed: ModelSignature): readonly SentTransaction[] {
  const { signer, isRetraction } = signed
  const request = isRetraction
    ? signed.request
    : openIfLast(world.state, `registrar ${signer}`, signed.request)
  const transaction: Transaction | undefined =
    world.poll.version < 5
      ? olderForm(world, signed)
      : { kind: 'request', registrar: registrarKey(signer), request, isRetraction, signature }
  return transaction === undefined ? [] : [{ transaction, signature: signed }]
}

/** Version 4 has no release, declaration or succession, and retracts only changes of plans. */
function olderForm(
  world: OrderWorld,
  { signer, request, isRetraction }: ModelSignature,
): Transaction | undefined {
  const { parts, ...terms } = request
  const { uuid, act } = parts[0]!
  const common = { uuid, registrar: registrarKey(signer), signature }
  if (isPlanChange(act))
    return { kind: 'change', ...common, request: { change: act, ...terms }, isRetraction }
  if (isRetraction) return undefined
  if (act.kind === 'strike') return { kind: 'rollStrike', ...common, credentials: act.voters }
  if (act.kind !== 'totals') return undefined
  const last = electionRecord(world.state, uuid)!.paper?.totals.find((one) => one.registrar === signer - 1)
  return { kind: 'paperTotals', ...common, number: (last?.number ?? 0) + 1, totals: act.totals! }
}
