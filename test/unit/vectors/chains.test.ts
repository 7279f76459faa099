/**
 * Executes recorded chains of every protocol version. If a block has another state root than before, a node
 * can no longer follow an existing network: mend the ledger, not the recording. `chains/record.ts` records a
 * new version.
 *
 * The lists here say what the chains must hold. They follow docs/specification, and not the
 * ledger's tables.
 */
import { strict as assert } from 'node:assert'
import { NEWEST_VERSION, OLDEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import type { Cause } from '../../../core/ledger/reasons.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { electionRecord, elections } from '../../../core/ledger/state/state.ts'
import type { Phase } from '../../../core/ledger/types.ts'
import { assertAgendaHidesNothing } from '../../support/ledger/agenda.ts'
import { FIRST_VERSIONS } from '../../support/ledger/first-versions.ts'
import { assertAsRecorded, loadChains, movedElections, type ReplayedBlock } from './chains/recording.ts'
import { assertRestarts } from './chains/restart.ts'

/** A text, with the first and the last version whose chains have it. */
type Row<T = string> = readonly [text: T, from: number, until?: number]

const MOVES: readonly Row<`${Phase | 'nothing'} to ${Phase}`>[] = [
  ['nothing to draft', 1],
  ['draft to frozen', 1],
  ['draft to abandoned', 1],
  ['frozen to open', 1],
  // One block opens and closes the election.
  ['frozen to decrypting', 1],
  ['frozen to abandoned', 4],
  ['open to decrypting', 1],
  // Without tickets, the sorting of a few ballots begins and ends within one block.
  ['open to sorting', 3],
  ['open to abandoned', 4],
  ['sorting to decrypting', 3],
  ['sorting to abandoned', 4],
  ['decrypting to tallied', 1],
  ['decrypting to abandoned', 1],
]

const NOT_READY = 'not ready at its opening:'
const WAITS = `${NOT_READY} the key ceremony waits at step`
const TOO_FEW = 'the key ceremony needs 2 of 2 trustees and 1 remain: trustee 2'
const tooLate = (seconds: number): string =>
  `the key ceremony cannot end before the opening, which is in ${seconds} s, since each step needs 10 s: court`
const SILENT = Array.from({ length: 13 }, (_, i) => `${'ψ'.repeat(60)} ${10 + i} published no certificate; `)

/** The reasons of abandoned elections, which are part of the state root. */
const SENTENCES: readonly Row[] = [
  [
    `${WAITS} 1 of 4 (certificates) for trustee 1, trustee 2, trustee 3, trustee 4 and 2 more; there is no roll`,
    1,
  ],
  [`${WAITS} 1 of 2 (commitments) for validator 1, validator 2; no roll is complete`, 1],
  [`${WAITS} 3 of 4 (dealings), attempt 2 for trustee 1`, 1],
  [`${WAITS} 4 of 4 (keys), attempt 2 for trustee 1`, 1],
  [`${NOT_READY} the roll is signed by 1 of 2 registrars`, 1],
  [`${NOT_READY} the administrator has not published all files; the roll is signed by 0 of 2 registrars`, 4],
  [`${NOT_READY} the registrars have signed different spare codes`, 4],
  [
    `${NOT_READY} the first registrar, which prints the letters, has not published the key of the return codes`,
    4,
  ],
  [`${TOO_FEW} published no certificate`, 1],
  [`${TOO_FEW} published no commitment`, 1],
  [`${TOO_FEW} published no dealing that opens its commitment`, 1],
  [`${TOO_FEW} neither published its key share nor complained`, 1],
  [
    'the key ceremony needs 2 of 3 trustees and 1 remain: trustee 3 dealt trustee 1 a bad share; ' +
      'trustee 1 complained falsely of trustee 2',
    1,
  ],
  // This one is cut to 2,048 bytes.
  [`the key ceremony needs 2 of 14 trustees and 0 remain: ${SILENT.join('')}${'ψ'.repeat(20)}…`, 1],
  [`${tooLate(17)} published no commitment in time for the steps after it`, 2],
  [`${tooLate(9)} revealed no key in time for the steps after it`, 2],
  ['validator 1 and validator 2 have the same key', 1],
  ["the trustees' keys cancel each other out", 1],
  ['not opened before its closing', 4],
  ['cancelled: The board has decided so', 4],
  ['cancelled: A wrong date', 4],
  ['no result: question 1, choice 1: no count up to 2', 1, 3],
  ['no result: question 1: no count up to 2', 2, 3],
  ['the validators cannot compute the tally', 4],
  ['the validators cannot compute the result', 4],
]

/** The first version whose elections have an ending. The following lists are about such elections. */
const ENDINGS = 5
const RECONCILIATION = 6

const rowsOf = (list: string, from = ENDINGS): readonly Row[] =>
  list
    .trim()
    .split(/,\s+/)
    .map((text) => [text, from])

const STATUS_MOVES = rowsOf(`
  nothing to draft, draft to frozen, draft to cancelled, draft to abandoned,
  frozen to open, frozen to closed, frozen to decrypting, frozen to cancelled, frozen to abandoned,
  open to closed, open to sorting, open to decrypting, open to cancelled,
  closed to open, closed to sorting, closed to decrypting, closed to cancelled, closed to failed,
  sorting to decrypting, sorting to failed, decrypting to tallied, decrypting to failed, tallied to declared`).concat(
  rowsOf('open to failed, tallied to cancelled', RECONCILIATION),
  rowsOf('tallied to decrypting', 7),
)

const ACTS = rowsOf(`
  open, close, move, withdraw, replace, proxy, add, remove, cancel, strike, ticketStrike, totals, release, declare,
  succeed, retracted roll, retracted strike, retracted ticketStrike, retracted cancel`).concat(
  rowsOf('unstrike', RECONCILIATION),
  rowsOf('dispose', 7),
)

const REASONS_TO_WAIT = rowsOf('voting, ballots, release, strikes, request, standstill, copy, others')

const CAUSES = rowsOf(`
  cancelled, notOpened, notReady, tooFewTrustees, tooLittleTime, sameKey, neutralKey, notComputed, tooFewBallots,
  countTimedOut, countGivenUp, ceremonyWaits, step, laterAttempt, moreNames, filesMissing, sparesDiffer,
  rollUnsigned, rollIncomplete, noRoll, noReturnKey, no-certificate, no-commitment, no-dealing, no-key,
  late-commitment, late-key, bad-share, false-complaint`).concat(rowsOf('exchangeStalled', RECONCILIATION))

function assertHolds(found: readonly string[], rows: readonly Row[], version: number): void {
  const due = rows.filter(([, from, until = version]) => from <= version && version <= until)
  assert.deepEqual([...new Set(found)].sort(), due.map(([text]) => text).sort())
}

function movesIn({ before, after }: ReplayedBlock): readonly string[] {
  return movedElections(before, after).map(
    ({ draft, phase }) => `${electionRecord(before, draft.uuid)?.phase ?? 'nothing'} to ${phase}`,
  )
}

function sentencesIn({ before, after }: ReplayedBlock): readonly string[] {
  return movedElections(before, after).flatMap(({ reason }) => reason ?? [])
}

function actsIn({ transactions }: ReplayedBlock): readonly string[] {
  return transactions
    .filter((one) => one.kind === 'request')
    .map(({ request, isRetraction }) => `${isRetraction ? 'retracted ' : ''}${request.parts[0]!.act.kind}`)
}

function statusMovesIn({ before, after }: ReplayedBlock): readonly string[] {
  return elections(after).flatMap((record) => {
    const earlier = electionRecord(before, record.draft.uuid)
    const [from, to] = [earlier ? statusOf(earlier) : 'nothing', statusOf(record)]
    return record.ending === undefined || from === to ? [] : `${from} to ${to}`
  })
}

function codesIn({ code, values }: Cause): readonly string[] {
  return [code, ...values.flatMap((value) => (typeof value === 'string' ? [] : value.flatMap(codesIn)))]
}

function assertHoldsEndings(blocks: readonly ReplayedBlock[], version: number): void {
  const endings = blocks.flatMap(({ after }) => elections(after).flatMap(({ ending }) => ending ?? []))
  const reasons = endings.flatMap(({ awaits }) => awaits ?? [])
  const codes = endings.flatMap(({ cause }) => (cause === undefined ? [] : codesIn(cause)))
  assertHolds(blocks.flatMap(actsIn), ACTS, version)
  assertHolds(blocks.flatMap(statusMovesIn), STATUS_MOVES, version)
  assertHolds(reasons, REASONS_TO_WAIT, version)
  assertHolds(codes, CAUSES, version)
}

describe('recorded chains', () => {
  for (let version = OLDEST_VERSION; version <= NEWEST_VERSION; version++)
    it(`of version ${version} execute as recorded, and hold every kind, move and stored reason`, async () => {
      const chains = loadChains(`version-${version}`).map(assertAsRecorded)
      for (const chain of chains) await assertRestarts(chain)
      for (const { after } of chains.flat()) assertAgendaHidesNothing(after)
      const blocks = chains.flat().filter(({ header }) => (header.version ?? OLDEST_VERSION) === version)
      const kinds = blocks.flatMap(({ transactions }) => transactions.map(({ kind }) => kind))
      assertHolds(kinds, Object.entries(FIRST_VERSIONS), version)
      if (version >= ENDINGS) return assertHoldsEndings(blocks, version)
      assertHolds(blocks.flatMap(movesIn), MOVES, version)
      assertHolds(blocks.flatMap(sentencesIn), SENTENCES, version)
    })

  it("from the ledger's unit tests of versions 1 to 4 execute as recorded, and refuse the same offers", () => {
    assert.equal(loadChains('unit-tests').flatMap(assertAsRecorded).length, 889)
  })

  it('fail with the chain, the height and the fact that differs', () => {
    const chain = loadChains('version-1')[0]!
    const second = chain.blocks[1]!
    const facts = { ...second.facts, 'points of transaction 0 (motion)': '8' }
    assert.throws(() => assertAsRecorded({ ...chain, blocks: chain.blocks.with(1, { ...second, facts }) }), {
      message:
        '"version 1: a convicted validator is replaced", height 2:\n' +
        '  points of transaction 0 (motion)\n    recorded: 8\n    now: 0',
    })
  })
})
