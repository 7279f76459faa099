import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { BALLOTS_PER_ORDER, MAX_PREPARED_BALLOTS } from '../../../../apps/cli/limits.ts'
import {
  type BallotTarget,
  decodeBallotFile,
  encodeBallotFile,
} from '../../../../apps/cli/load/ballot-file.ts'
import { makeBallots, requireBallotTarget } from '../../../../apps/cli/load/prepare.ts'
import { writeNewFileOf } from '../../../../apps/office/base/files/read-write.ts'
import { randomChoice } from '../../../../apps/office/base/random-choice.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { uncountableIn } from '../../../../client/queries/counting-method.ts'
import { concat, concatAll, toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { tracker } from '../../../../core/election/ballots/tracker.ts'
import { listBallotFaults, verifyBallot } from '../../../../core/election/ballots/verify-ballot.ts'
import { accelerateBallot } from '../../../../core/election/batch-verification/accelerate.ts'
import { acceleratorBytes } from '../../../../core/election/batch-verification/accelerator.ts'
import { METHODS } from '../../../../core/election/counting/count.ts'
import { methodExtra } from '../../../../core/election/numbers/stated-method.ts'
import type { Ballot } from '../../../../core/election/types.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import {
  decodeTransaction,
  encodeTransaction,
  transactionId,
} from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { encodeTransactionBatch, type OfferedTransaction } from '../../../../network/messages/transactions.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { assertShows, naming, withCode } from '../../../support/doors/outcomes.ts'
import { anExchangeDraft } from '../../../support/ledger/exchange-builders.ts'
import {
  aBallot,
  aChain,
  aDraft,
  anOpenElection,
  anyBeleniosOf,
  beleniosOf,
  cast,
  recordOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES } from '../../../support/ledger/mixing-builders.ts'
import { arrayOf } from '../../../support/programs/ballot-list.ts'

const chain = aChain()
const uuid = anOpenElection(chain)
const election = beleniosOf(chain, uuid)
const PURPOSE: BallotTarget = { networkId: chain.networkId, uuid, electionHash: election.hash }
const BALLOTS = [0, 1, 2].map((voter): OfferedTransaction => {
  const ballot = aBallot(election, voter)
  const bytes = encodeTransaction(cast(ballot))
  return voter === 0 ? { bytes } : { bytes, accelerator: unwrap(accelerateBallot(election, ballot)) }
})

async function fileOf(ballots: readonly OfferedTransaction[], purpose = PURPOSE): Promise<Uint8Array> {
  const pieces: Uint8Array[] = []
  for await (const piece of encodeBallotFile(purpose, ballots.length, [ballots])) pieces.push(piece)
  return concatAll(pieces)
}

function problem(file: Uint8Array): string {
  const read = decodeBallotFile(file)
  return read.ok ? 'taken' : read.error.detail
}

describe('a file of prepared ballots', () => {
  it('holds the ballots, and for which network and election they are', async () => {
    const { ballots, ...purpose } = unwrap(decodeBallotFile(await fileOf(BALLOTS)))
    assert.deepEqual(
      arrayOf(ballots).map((one) => toHex(encodeTransactionBatch([one]))),
      BALLOTS.map((one) => toHex(encodeTransactionBatch([one]))),
    )
    assert.deepEqual(purpose, PURPOSE)
    assert.deepEqual(arrayOf(ballots.slice(1, 2)), [ballots.at(1)])
    assert.equal(ballots.at(BALLOTS.length), undefined)
    assert.equal(unwrap(decodeBallotFile(await fileOf([]))).ballots.length, 0)
  })

  it('is refused where it is cut off, goes on after its end, or is another file', async () => {
    const file = await fileOf(BALLOTS)
    assertShows(problem(file.subarray(0, file.length - 1)), 'ballot 3 of 3')
    assertShows(problem(concat(file, Uint8Array.of(0))), '1 bytes')
    assert.match(problem(file.subarray(0, 60)), /is not a file of prepared ballots/)
    assert.match(problem(readFileSync(new URL(import.meta.url))), /is not a file of prepared ballots/)
  })

  it('is refused with more ballots than are read at once', async () => {
    const file = await fileOf([])
    const at = file.length - 1 - uuid.length - 4
    new DataView(file.buffer, file.byteOffset).setUint32(at, MAX_PREPARED_BALLOTS + 1, true)
    assertShows(problem(file), 1048577, 1048576)
    new DataView(file.buffer, file.byteOffset).setUint32(at, MAX_PREPARED_BALLOTS, true)
    assertShows(problem(file), 'ballot 1 of 1048576')
  })

  it('is refused with anything but ballots of its election', async () => {
    const draft = encodeTransaction({
      kind: 'draft',
      draft: aDraft(),
      administrator: new Uint8Array(32),
      signature: new Uint8Array(64),
    })
    assertShows(problem(await fileOf([{ bytes: draft }])), 'ballot 1 of 1', '"draft"')
    const other = { ...PURPOSE, electionHash: new Uint8Array(32) }
    assertShows(problem(await fileOf(BALLOTS, other)), 'ballot 1 of 3')
  })

  it('is not left half-written when the ballots fail, and takes the place of no other file', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'load.ballots')
      const fails = async function* (): AsyncGenerator<readonly OfferedTransaction[]> {
        yield BALLOTS
        throw new Error('no more')
      }
      await assert.rejects(
        writeNewFileOf(path, encodeBallotFile(PURPOSE, 6, fails()), 0o600),
        naming('no more'),
      )
      assert.throws(() => readFileSync(path), withCode('ENOENT'))
      await writeNewFileOf(path, encodeBallotFile(PURPOSE, 3, [BALLOTS]), 0o600)
      await assert.rejects(
        writeNewFileOf(path, encodeBallotFile(PURPOSE, 0, []), 0o600),
        withCode('file-exists'),
      )
      assert.deepEqual(new Uint8Array(readFileSync(path)), await fileOf(BALLOTS))
    }))
})

describe('threads that make ballots', () => {
  it('make a valid one for each credential, each thread several orders, all of them different', async () => {
    const count = 2 * BALLOTS_PER_ORDER * 2 + 3
    const credentials = Array.from({ length: count }, (_, i) => createCredential(seededRandom(`voter ${i}`)))
    const made: Ballot[] = []
    const trackers = new Set<string>()
    for await (const batch of makeBallots(memberFor(recordOf(chain, uuid)), credentials))
      for (const { bytes, accelerator } of batch) {
        const transaction = unwrap(decodeTransaction(bytes))
        assert.ok(transaction.kind === 'ballot')
        assert.equal(accelerator?.length, acceleratorBytes(election.questions))
        made.push(transaction.ballot as Ballot)
        trackers.add(tracker(transactionId(transaction)))
      }
    assert.equal(made.length, count)
    assert.equal(trackers.size, count)
    for (const ballot of made.slice(-3)) unwrap(verifyBallot(election, ballot))
  })

  it('make valid and countable ones with lists, rankings, grades and points', async () => {
    const stated = { settings: { answers: 3, most: 5 }, grades: ['Good', 'Poor'], isBlankAllowed: false }
    const numbers = METHODS.map((method) => ({ ...ALL_TYPES[2]!, extra: methodExtra({ ...stated, method }) }))
    const newest = aChain()
    const id = anOpenElection(newest, { draft: aDraft({ questions: [...ALL_TYPES, ...numbers] }) })
    const typed = anyBeleniosOf(newest, id)
    const problems = []
    for await (const [made] of makeBallots(memberFor(recordOf(newest, id)), [
      createCredential(seededRandom('a')),
    ])) {
      const transaction = unwrap(decodeTransaction(made!.bytes))
      assert.ok(transaction.kind === 'ballot')
      problems.push(...listBallotFaults(typed, [transaction.ballot]))
    }
    assert.deepEqual(problems, [[]])
    const random = seededRandom('choices')
    for (let i = 0; i < 20; i++)
      assert.equal(uncountableIn(typed, randomChoice(typed.questions, random)), undefined)
  })

  it('are not started for an exchange', () => {
    const record = { ...recordOf(chain, uuid), draft: anExchangeDraft(1) }
    assert.throws(() => requireBallotTarget(memberFor(record), chain.networkId), withCode('wrong-election'))
  })

  it('end when nobody wants more of them', async () => {
    const credentials = Array.from({ length: 200 }, (_, i) => createCredential(seededRandom(`voter ${i}`)))
    for await (const batch of makeBallots(memberFor(recordOf(chain, uuid)), credentials)) {
      assert.equal(batch.length, BALLOTS_PER_ORDER)
      break
    }
  })
})
