/**
 * What the records, the figures and the reports say of an election whose ballots were shuffled on the ledger.
 */
import { strict as assert } from 'node:assert'
import { resultText } from '../../../../apps/office/base/terminal/result-text.ts'
import { electionText } from '../../../../apps/office/documents/text/election-text.ts'
import { foundersOf } from '../../../../apps/office/network/party-names.ts'
import { countNumbers } from '../../../../client/counting/count-numbers.ts'
import { addFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import { differenceOf } from '../../../../client/records/compare-audit.ts'
import { resultHeading, resultRows } from '../../../../client/records/result-rows.ts'
import { partText, trusteeViews } from '../../../../client/records/trustees.ts'
import type { ElectionRecords } from '../../../../client/records/types.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { type ArchiveEntry, writeArchive } from '../../../../core/election/archive/archive.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import { missingNames, waitingText } from '../../../../core/ledger/trustee/waiting-text.ts'
import { aHub, aPeer, aSleepClock, viewOf } from '../../../support/client/certified-peers.ts'
import { createClient } from '../../../support/client/client.ts'
import {
  aChain,
  anOpenElection,
  cast,
  closeElection,
  extend,
  recordOf,
  seededRandom,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from '../../../support/ledger/mixing-builders.ts'
import { boardEntries } from '../../../support/ledger/whole-state.ts'

const VOTERS = 5

interface Closed {
  readonly chain: TestChain
  readonly uuid: string
}

/**
 * An election with a list and a ranking that has just closed. Two of three trustees have to shuffle, and to
 * decrypt.
 */
function aClosedElection(): Closed {
  const chain = aChain()
  const draft = { questions: ALL_TYPES, ...thresholdTrustees(3, 2) }
  const uuid = anOpenElection(chain, { voters: VOTERS, draft })
  extend(
    chain,
    Array.from({ length: VOTERS }, (_, voter) => cast(anAnyBallot(chain, uuid, voter))),
  )
  closeElection(chain, uuid)
  return { chain, uuid }
}

function readOf({ chain, uuid }: Closed): CertifiedElection {
  const { height, time } = chain.state.head
  return { record: recordOf(chain, uuid), ceremony: electionCeremony(chain.state, uuid)!, height, time }
}

async function recordsOf({ chain, uuid }: Closed): Promise<ElectionRecords> {
  const { hub, transport } = await aHub()
  const peers = await Promise.all(
    ['one', 'two'].map(async (name) => (await aPeer(hub, name, () => viewOf(chain))).address),
  )
  const trust = { genesis: chain.genesis, networkId: chain.networkId }
  const client = createClient(
    { trust, peers },
    { transport, random: seededRandom('client'), ...aSleepClock() },
  )
  return await client.records(uuid)
}

async function archiveOf({ chain, uuid }: Closed): Promise<Uint8Array> {
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
    entries.push(entry)
  return writeArchive(1_735_689_610, entries)
}

const forged = (whole: Uint8Array): Uint8Array => whole.with(whole.length - 1, whole.at(-1)! ^ 1)

describe('an election whose ballots are shuffled', () => {
  let tallied: Closed
  before(() => {
    tallied = aClosedElection()
    const { chain, uuid } = tallied
    const { deadline } = recordOf(chain, uuid).mixing!
    while (chain.state.head.time < deadline)
      extend(chain, [], Math.min(chain.state.head.time + 3000, deadline))
    extend(chain, aShuffle(chain, uuid, 'trustee 2', forged))
    for (const name of ['trustee 3', 'trustee 1']) extend(chain, aShuffle(chain, uuid, name))
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, aLongDecryption(chain, uuid, name))
  })

  it('waits for the trustee whose turn it is, then for decryptions', () => {
    const election = aClosedElection()
    const { chain, uuid } = election
    assert.deepEqual(missingNames(readOf(election)), ['trustee 1'])
    assert.match(waitingText(readOf(election)) ?? '', /^waits for trustee 1 to shuffle the ballots, until /)
    assert.equal(partText(readOf(election), 0), 'shuffle awaited')
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, aShuffle(chain, uuid, name))
    assert.match(waitingText(readOf(election)) ?? '', /^waits for 2 more partial decryptions of/)
    assert.equal(partText(readOf(election), 0), 'has shuffled, partial decryption awaited')
  })

  it('says in its records who shuffled, who was passed over and why, and who decrypted', async () => {
    const { acts, read } = await recordsOf(tallied)
    const closed = acts.findIndex(({ kind }) => kind === 'closed')
    assert.deepEqual(
      acts.slice(closed + 1).map(({ by, text }) => (by === undefined ? text : `${by.name} ${text}`)),
      [
        'trustee 1 did not shuffle the ballots in its turn, and was passed over',
        'trustee 2 published a shuffle or decryption that does not count',
        'The shuffle of trustee 2 was false, so it was passed over',
        'trustee 3 shuffled the ballots',
        'trustee 1 shuffled the ballots',
        'trustee 1 decrypted its part of the shuffled ballots',
        'trustee 2 decrypted its part of the shuffled ballots',
        'Enough trustees had decrypted: the result was known',
      ],
    )
    assert.deepEqual(
      trusteeViews(read).map(({ hasShuffled, hasDecrypted }) => [hasShuffled, hasDecrypted]),
      [
        [true, true],
        [false, true],
        [true, false],
      ],
    )
  })

  it('has a result that explains itself, and rows for spreadsheets', () => {
    const { record } = readOf(tallied)
    const text = resultText(decide(recordFigures(record)))
    assert.match(text, /^ {2}Engineers +3 .*\n {4}Ada +3$/m)
    assert.match(
      text,
      /Which colour\?\n\n {2}Winner: Green\n {2}Tie between .*\n\n {2}Condorcet-Schulze for 1 seat\n {2}5 ballots: 5 valid/,
    )
    assert.match(electionText(readOf(tallied), foundersOf(tallied.chain)), /Which colour.*\n {3}Winner: /)
    const paper = { struck: 1, undecided: 0, leftOut: 0 }
    assert.match(
      resultText(decide({ ...recordFigures(record), paper })),
      /colour\?\n\n {2}No decision yet: the count of the paper ballots is missing/,
    )
    const heading = resultHeading(record.draft.questions)
    const rows = resultRows(record, record.result ?? [])
    assert.equal(heading.at(-1), 'figure')
    const places = rows.filter((row) => row.at(-1) === 'Ranking: Place').map((row) => row.slice(0, 2))
    assert.deepEqual(
      places.map(([question]) => question),
      ['Which colour?', 'Which colour?', 'Which colour?'],
    )
  })

  it('is counted together with other electorates, whose results do not add up', () => {
    const figures = recordFigures(readOf(tallied).record)
    const both = addFigures([figures, figures])!
    const question = both.questions[2]!
    assert.ok(isNumbers(question))
    assert.equal(countNumbers(question, both.numbers?.[2] ?? [])?.outcome.valid, 2 * VOTERS)
  })

  it('has the result of its archive, rankings included', async () => {
    const { record } = readOf(tallied)
    const report = auditArchive(await archiveOf(tallied))
    assert.equal(differenceOf(record, report), undefined)
    const { mixing } = record
    const votes = mixing?.votes?.with(0, (mixing.votes[0] ?? 0) + 1)
    const other = { ...record, mixing: { ...mixing!, votes: votes! } }
    assert.match(differenceOf(other, report) ?? '', /result differs/)
  })
})
