/** The release of a count, the declaration of a result, and retractions, by the commands of registrars. */

import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { TEXTS as CHANGES_TEXTS } from '../../../apps/locales/compiled/changes.ts'
import { TEXTS as VERDICT_TEXTS } from '../../../apps/locales/compiled/verdict.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { toHex } from '../../../core/base/bytes.ts'
import type { Companion } from '../../../core/election/rules/companion.ts'
import { provisionsOf, withdrawalsOf } from '../../../core/ledger/record/course.ts'
import { isCancelledAfterCount, statusOf } from '../../../core/ledger/record/status.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import { resultFigures } from '../../../core/ledger/requests/figures.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { ANY, exits, failure, withFields } from '../../support/doors/outcomes.ts'
import * as c from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { decryptBy } from '../../support/ledger/endings.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { idIn, inTown } from '../../support/office/town.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { program, skipWithout } from '../../support/programs/needs.ts'

const MAYOR = { question: 'Mayor?', answers: ['Ada', 'Ben', 'Cy'], blank: false, min: 1, max: 1 }
const ONE_SEAT = { questions: [{ kind: 'seats', seats: 1 }] } as const
const WHY = ['--reason', 'Decided']

function anOpenOne(chain: b.TestChain, companion: Companion, more: Partial<ElectionDraft> = {}): string {
  const uuid = c.frozenWith(chain, aDraftWith(companion, more))
  b.extend(chain, [], c.atSecond(10))
  return uuid
}

/** Casts a ballot of each of the first voters for the answer with that number. */
function voteFor(chain: b.TestChain, uuid: string, answers: readonly number[]): void {
  const rows = answers.map((answer) => [0, 1, 2].map((one) => Number(one === answer)))
  b.extend(
    chain,
    rows.map((row, voter) => b.cast(b.aBallot(b.beleniosOf(chain, uuid), voter, [row]))),
  )
}

function decrypt(chain: b.TestChain, uuid: string): void {
  while (b.recordOf(chain, uuid).phase === 'sorting') b.extend(chain, [])
  b.extend(
    chain,
    ['validator 1', 'validator 2'].map((name) => b.aDecryption(chain, uuid, name)),
  )
}

/** Returns a counted election in which the first two answers are tied for the one seat. */
function aTie(chain: b.TestChain, answers = MAYOR.answers): string {
  const uuid = anOpenOne(chain, { rules: ONE_SEAT }, { questions: [{ ...MAYOR, answers }] })
  voteFor(chain, uuid, [0, 1])
  b.closeElection(chain, uuid)
  decrypt(chain, uuid)
  return uuid
}

/** Opens a poll of a town and a village. Ada has all six votes. */
function aPoll(chain: b.TestChain): { readonly id: string; readonly uuids: readonly [string, string] } {
  const provisions = { closing: { ...c.RANGE, reopenMs: 0 }, withdrawals: true } as const
  const draft = aDraftWith({ rules: ONE_SEAT, provisions }, { questions: [MAYOR] })
  const names = { poll: 'District', electorates: ['Town', 'Village'] }
  const { id, drafts } = pollDrafts(chain.networkId, b.keyOf('administrator 1'), names, [draft, draft])
  const uuids = c.frozenPoll(chain, drafts) as [string, string]
  b.extend(chain, [], c.atSecond(10))
  for (const uuid of uuids) voteFor(chain, uuid, [0, 0, 0])
  return { id, uuids }
}

function closeEarly(chain: b.TestChain, uuid: string): void {
  b.extend(chain, c.agreed(chain, uuid, { kind: 'close' }), c.atSecond(15))
  b.extend(chain, [], c.atSecond(17))
}

describe('psephos election release', () => {
  it('shows the reconciliation, and counts only signatures under the present figures', () =>
    inTown(async ({ chain, as }) => {
      const uuid = anOpenOne(chain, { provisions: { paper: true, release: true } })
      b.extend(
        chain,
        [0, 1, 2].map((voter) => c.aVote(chain, uuid, voter)),
      )
      await exits(as(1, 'election', 'release', uuid), 1, failure('change-invalid'))
      b.closeElection(chain, uuid)
      b.extend(chain, [b.aStrike(chain, uuid, 'registrar 1', [0])])
      await exits(
        as(1, 'election', 'release', uuid),
        0,
        'count 3',
        'signatures 1',
        say.ending.strikes({ name: ANY, count: 1 }),
      )
      b.extend(chain, [b.aStrike(chain, uuid, 'registrar 2', [0])])
      await exits(as(2, 'election', 'release', uuid), 0, 'count 2', 'off 1')
      await exits(
        as(1, 'election', 'release', uuid, '--json'),
        0,
        withFields({ made: true }),
        withFields({ counting: 2 }),
      )
      b.extend(chain, [])
      assert.notEqual(b.recordOf(chain, uuid).phase, 'open')
    }))

  it('lets a cancelled election be held again, with a short roll only if it has paper', () =>
    inTown(async ({ chain, as, run, path, write, administer }) => {
      const provisions = { paper: true, leastBallots: 3, releaseMs: 2000, countMs: 7_200_000 } as const
      const uuid = anOpenOne(chain, { provisions })
      for (const seat of [1, 2] as const) await as(seat, 'change', 'cancel', uuid, ...WHY)
      await exits(run('election', 'copy', uuid, '--out', path('a.json')), 0)
      const file = { ...JSON.parse(readFileSync(path('a.json'), 'utf8')), opensAt: '+1h', closesAt: '+2h' }
      const drafted = await exits(administer('draft', write('b.json', JSON.stringify(file)), '--json'), 0)
      const copy: string = JSON.parse(drafted).election
      assert.deepEqual(provisionsOf(b.recordOf(chain, copy)), provisions)
      const voters = write('voters.csv', 'name\nAda\nBen\n')
      const publish = async (id: string): ReturnType<typeof as> => {
        await runCommand([
          'credentials',
          'generate',
          '--voters',
          voters,
          '--election',
          id,
          '--out',
          path(id),
          '--spares',
          '0',
        ])
        return as(1, 'roll', 'publish', id, path(`${id}/roll.json`), '--accept-disclosure')
      }
      // The voters on paper need the election even if its roll is too short for an electronic count.
      await exits(publish(copy), 0, say.terms.leastBallots)
      const plain = write(
        'c.json',
        JSON.stringify({ ...file, corrects: undefined, uuid: undefined, paper: false }),
      )
      const { election } = JSON.parse(await exits(administer('draft', plain, '--json'), 0))
      await exits(
        publish(election),
        1,
        failure('roll-too-short', say.ending.fewVoters({ voters: 2, least: 3 })),
      )
    }))
})

describe('psephos election declare', () => {
  it('needs a lot that fits the tie, and makes it decide', () =>
    inTown(async ({ chain, as, run }) => {
      const uuid = aTie(chain)
      const declare = ['election', 'declare', uuid]
      await exits(run('election', 'result', uuid), 0, 'psephos election declare')
      await exits(as(1, ...declare), 1, failure('tie-open', '--lot "Ada" "Ben"', '--leave-tie'))
      await exits(as(1, ...declare, '--lot', 'Cy', 'Ada'), 1, failure('lot-unfit'))
      const id = idIn(
        await exits(as(1, ...declare, '--lot', 'Ben', 'Ada'), 0, VERDICT_TEXTS.lotDecided({ names: 'Ben' })),
      )
      await exits(
        as(2, 'change', 'sign', uuid, id, '--json'),
        0,
        withFields({ made: true }),
        VERDICT_TEXTS.lotDecided({ names: 'Ben' }),
      )
      await exits(
        run('election', 'result', uuid, '--wait'),
        0,
        VERDICT_TEXTS.lotDecided({ names: 'Ben' }),
        VERDICT_TEXTS.declared({ time: ANY }),
      )
      await exits(as(3, ...declare, '--lot', 'Ben', 'Ada'), 0)
      await exits(as(3, ...declare, '--lot', 'Ada', 'Ben'), 1, failure('lot-unfit', 'Ben, Ada'))
    }))

  it('prints a lot that works in a shell, whatever the candidates are called', function () {
    skipWithout(this, program('sh'))
    return inTown(async ({ chain, as }) => {
      const names = ['Rob "Bo" Mül\u00adler,\t$(echo ran)', '--leave-tie', 'Cy']
      const declare = ['election', 'declare', aTie(chain, names)]
      const [, lot] = /such as (.*)/.exec((await as(1, ...declare)).stderr)!
      const words = execFileSync('sh', ['-c', `printf '%s\\0' ${lot}`], { encoding: 'utf8' })
      await exits(
        as(1, ...declare, ...words.split('\0').slice(0, -1)),
        0,
        VERDICT_TEXTS.lotDecided({ names: ANY }),
      )
    })
  })

  it('adds up only equal lots, signs no false one, and leaves a tie open on request', () =>
    inTown(async ({ chain, as, run }) => {
      const uuid = aTie(chain)
      const declare = ['election', 'declare', uuid]
      const figures = resultFigures(b.recordOf(chain, uuid))
      const lots = [{ question: 0, order: [2, 0, 1] }]
      b.extend(chain, [b.anAct(chain, uuid, 'registrar 3', { kind: 'declare', figures, lots })])
      const unfit = idIn(await exits(run('change', 'list', uuid), 0, 'Cy, Ada, Ben'))
      await exits(as(1, 'change', 'sign', uuid, unfit), 1, failure('lot-unfit'))
      for (const names of [['Ben'], ['Ben', 'Ben'], ['Ben', 'Ada', 'Cy']])
        await exits(as(1, ...declare, '--lot', ...names), 1, failure('lot-unfit'))
      const own = idIn(await exits(as(1, ...declare, '--lot', 'Ben', 'Ada'), 0))
      await exits(as(2, ...declare, '--leave-tie', '--json'), 0, withFields({ made: false }))
      await exits(as(1, 'change', 'retract', uuid, own), 0)
      await exits(as(1, ...declare, '--leave-tie', '--json'), 0, withFields({ made: true }))
      assert.deepEqual(b.recordOf(chain, uuid).ending?.declaration?.lots, [])
      await exits(as(3, ...declare), 0)
    }))

  it('waits for the paper totals, which a registrar can sign by their id', () =>
    inTown(async ({ chain, as, run, write }) => {
      const uuid = anOpenOne(chain, { provisions: { paper: true } })
      b.closeElection(chain, uuid)
      decrypt(chain, uuid)
      await exits(as(1, 'election', 'declare', uuid), 1, failure('change-invalid', 'totals'))
      await as(1, 'election', 'paper', uuid, write('count.json', '{"ballots": 0, "result": [[0, 0]]}'))
      await exits(
        run('election', 'show', uuid, '--json'),
        0,
        withFields({ kind: 'totals', signed: ['registrar 1'] }),
      )
      const id = idIn(await exits(run('change', 'list', uuid), 0))
      await exits(as(2, 'change', 'sign', uuid, id, '--json'), 0, withFields({ made: true }), 'Yes: 0')
      await exits(run('election', 'show', uuid, '--json'), 0, withFields({ kind: 'declare' }))
      for (const registrar of [1, 2] as const) await as(registrar, 'election', 'declare', uuid)
      assert.equal(statusOf(b.recordOf(chain, uuid)), 'declared')
    }))
})

describe('a poll of which one electorate has closed early', () => {
  it('loses a candidate everywhere, keeps its verdict, and is declared as a whole', () =>
    inTown(async ({ chain, as, change, run }) => {
      const { id, uuids } = aPoll(chain)
      closeEarly(chain, uuids[1])
      await exits(change(1, 'withdraw', id, 'Cy', ...WHY), 0)
      await exits(change(2, 'withdraw', uuids[0], 'Cy', '--json'), 0, withFields({ made: true }))
      assert.deepEqual(
        uuids.map((uuid) => withdrawalsOf(b.recordOf(chain, uuid)).length),
        [1, 1],
      )
      b.closeElection(chain, uuids[0])
      decrypt(chain, uuids[0])
      await exits(as(1, 'election', 'declare', id), 1, failure('change-invalid', 'Village'))
      decrypt(chain, uuids[1])
      await exits(run('election', 'result', id, '--json'), 0, withFields({ status: 'elected' }))
      await as(1, 'election', 'declare', id)
      await exits(as(2, 'election', 'declare', uuids[1]), 0, 'District: Town', 'District: Village')
      assert.deepEqual(
        uuids.map((uuid) => statusOf(b.recordOf(chain, uuid))),
        ['declared', 'declared'],
      )
    }))
})

describe('the copy of one electorate', () => {
  it('takes its place in the changes of the poll', () =>
    inTown(async ({ chain, change, run, path, write, administer }) => {
      const { id, uuids } = aPoll(chain)
      b.extend(chain, c.agreed(chain, uuids[1], { kind: 'cancel' }))
      await exits(run('election', 'copy', uuids[1], '--out', path('a.json')), 0)
      const {
        earliestClosing: _,
        leastVoters: __,
        ...written
      } = JSON.parse(readFileSync(path('a.json'), 'utf8'))
      const file = write('b.json', JSON.stringify({ ...written, opensAt: '+1m', closesAt: '+2m' }))
      const copy: string = JSON.parse(await exits(administer('draft', file, '--json'), 0)).election
      const { keys, chunks, signatures } = b.aPreparation(
        chain.networkId,
        b.recordOf(chain, copy).draft,
        b.aRoll(3),
      )
      b.extend(chain, [...keys, ...chunks, ...signatures])
      await change(1, 'withdraw', id, 'Cy', ...WHY)
      await exits(change(2, 'withdraw', copy, 'Cy', '--json'), 0, withFields({ made: true }))
      assert.deepEqual(
        [uuids[0], copy].map((uuid) => withdrawalsOf(b.recordOf(chain, uuid)).length),
        [1, 1],
      )
    }))
})

describe('a retraction', () => {
  it('takes back a strike that lacks signatures, so that no other registrar completes it', () =>
    inTown(async ({ chain, as, write }) => {
      const uuid = anOpenOne(chain, {})
      const strike = ['roll', 'strike', uuid, write('paper.csv', `${toHex(c.credentialOf(0))}\n`)]
      await as(1, ...strike)
      await exits(as(1, ...strike, '--retract'), 0)
      assert.equal(undecidedStrikes(b.recordOf(chain, uuid)), 0)
      await as(2, ...strike)
      assert.equal(b.recordOf(chain, uuid).paper?.struck, 0)
      await as(1, ...strike)
      await exits(as(1, ...strike, '--retract'), 1, failure('nothing-to-retract'))
      assert.equal(b.recordOf(chain, uuid).paper?.struck, 1)
    }))

  it('takes back the signature under a roll', () =>
    inTown(async ({ chain, change, run }) => {
      const { uuid } = b.aDraft()
      const signature = c.published(chain, b.aDraft())
      b.extend(chain, [signature(1)])
      await exits(run('change', 'list', uuid), 0, 'change retract')
      await exits(change(2, 'retract', uuid, 'roll'), 1, failure('change-invalid'))
      await exits(change(1, 'retract', uuid, 'roll'), 0)
      b.extend(chain, [signature(2)])
      assert.equal(b.recordOf(chain, uuid).roll, undefined)
    }))
})

describe('psephos change cancel after the count', () => {
  it('voids a whole poll if its sealed ballots could decide, even if it names one electorate', () =>
    inTown(async ({ chain, as, change }) => {
      const draft = aDraftWith({ rules: ONE_SEAT, provisions: { leastBallots: 2 } }, { questions: [MAYOR] })
      const names = { poll: 'Mayor', electorates: ['North', 'South'] }
      const { drafts } = pollDrafts(chain.networkId, b.keyOf('administrator 1'), names, [draft, draft])
      const [north = '', south = ''] = c.frozenPoll(chain, drafts)
      b.extend(chain, [], c.atSecond(10))
      voteFor(chain, north, [0, 1])
      voteFor(chain, south, [0])
      b.closeElection(chain, north)
      for (const seat of [1, 2] as const)
        await exits(
          as(seat, 'election', 'release', south),
          0,
          CHANGES_TEXTS.reconciliation.staysSealed({ ballots: '1' }),
        )
      for (const uuid of [north, south]) {
        b.extend(chain, [])
        decryptBy(chain, uuid)
      }
      const asked = await exits(change(1, 'cancel', north, ...WHY), 0, say.request.acts.void)
      await exits(change(2, 'sign', south, idIn(asked)), 0)
      assert.ok([north, south].every((uuid) => isCancelledAfterCount(b.recordOf(chain, uuid))))
    }))
})
