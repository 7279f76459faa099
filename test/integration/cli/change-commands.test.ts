/** Changes of plans, by the commands of administrators and registrars. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { TEXTS as CHANGES_TEXTS } from '../../../apps/locales/compiled/changes.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { closingOf, withdrawalsOf } from '../../../core/ledger/record/course.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { ANY, exits, failure, withFields } from '../../support/doors/outcomes.ts'
import {
  agreed,
  aRequest,
  aSignature,
  atSecond,
  aVote,
  frozenWith,
  RANGE,
  replacing,
} from '../../support/ledger/changes.ts'
import { aDraftWith, COMPANION, draftBy, RULED_QUESTIONS } from '../../support/ledger/companions.ts'
import {
  aChainOfVersion,
  aDraft,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { COMMUNES } from '../../support/ledger/polls.ts'
import { idIn, inTown } from '../../support/office/town.ts'
import { aPerson, type CommandRun } from '../../support/processes/command-line.ts'

const PROVISIONS = { closing: RANGE, spares: 1, withdrawals: true } as const
const WHY = ['--reason', 'A mishap']
const LATER = ['--to', isoTime(atSecond(240))]

function anOpenOne(chain: TestChain, more: Partial<ElectionDraft> = {}): string {
  const uuid = frozenWith(chain, aDraftWith({ provisions: PROVISIONS }, more), [6])
  extend(chain, [], atSecond(10))
  return uuid
}

describe('psephos change', () => {
  it('cancels only with the second signature', () =>
    inTown(async ({ chain, change, run }) => {
      const uuid = anOpenOne(chain)
      extend(chain, [aVote(chain, uuid, 0)])
      await exits(
        change(1, 'cancel', uuid, ...WHY),
        0,
        'registrar 2, registrar 3',
        say.consequences['ballots-cancelled']({ names: ANY, count: 1, isMovable: true }),
      )
      await exits(change(1, 'cancel', uuid, ...WHY, '--json'), 0, withFields({ made: false }))
      assert.equal(recordOf(chain, uuid).phase, 'open')
      await exits(change(2, 'cancel', uuid, '--json'), 0, withFields({ made: true }), 'A mishap')
      const { height } = chain.state.head
      await exits(change(2, 'cancel', uuid), 0)
      assert.equal(chain.state.head.height, height)
      await exits(run('election', 'list'), 0, 'cancelled The bridge')
      await exits(run('election', 'show', uuid), 0, 'phase cancelled', 'A mishap')
      await exits(run('election', 'result', uuid), 1, failure('not-tallied', 'A mishap'))
    }))

  it('signs nothing without consent or a fit reason', () =>
    inTown(async ({ chain, change, run, runAt, key }) => {
      const uuid = anOpenOne(chain)
      const args = ['change', 'cancel', uuid, ...WHY, '--key', await key('registrar 3')]
      await exits(run(...args), 1, failure('not-confirmed'))
      await exits(runAt(aPerson('no'), ...args), 1, failure('not-confirmed'))
      await exits(change(1, 'cancel', uuid), 2, failure('usage', '--reason'))
      await exits(change(1, 'cancel', uuid, '--reason', 'a\nb'), 2, failure('usage', 'reason'))
      await exits(change(1, 'cancel', uuid, '--reason', `${'誤'.repeat(100)}.`), 2, failure('usage', 301))
      assert.deepEqual(recordOf(chain, uuid).requests?.waiting ?? [], [])
      await exits(
        change(1, 'cancel', uuid, '--reason', '誤'.repeat(100), '--json'),
        0,
        withFields({ made: false }),
      )
      await exits(runAt(aPerson('yes'), ...args), 0, say.request.rival({ id: ANY }))
    }))

  it('retracts a signature, asks anew, and signs by id', () =>
    inTown(async ({ chain, change, run }) => {
      const uuid = anOpenOne(chain)
      const first = idIn(await exits(change(1, 'closing', uuid, ...LATER, ...WHY), 0))
      await exits(change(2, 'retract', uuid, first), 1, failure('change-invalid'))
      await exits(change(1, 'retract', uuid, first), 0)
      await exits(change(2, 'sign', uuid, first), 1, failure('unknown-request'))
      await change(1, 'closing', uuid, ...LATER, ...WHY)
      const second = idIn(await exits(run('change', 'list', uuid), 0))
      await exits(change(2, 'sign', uuid, second.slice(0, 8)), 1, failure('unknown-request'))
      await exits(change(2, 'sign', uuid, second, '--json'), 0, withFields({ made: true }))
      await exits(change(1, 'retract', uuid, second), 1, failure('change-made', say.signing.tooLate))
      await exits(change(1, 'closing', uuid, ...LATER), 0)
      assert.equal(recordOf(chain, uuid).changes?.made.length, 1)
      await exits(
        run('election', 'show', uuid),
        0,
        '6 voters',
        CHANGES_TEXTS.course.moved({ from: ANY, to: ANY }),
        CHANGES_TEXTS.reason({ reason: 'A mishap' }),
      )
      await exits(run('election', 'show', uuid, '--json'), 0, '"closesAt":"2025-01-01T00:04:00')
    }))

  it('keeps the closing within the limits of the draft', () =>
    inTown(async ({ chain, change }) => {
      const uuid = anOpenOne(chain)
      await exits(change(1, 'closing', uuid, ...WHY), 2, failure('usage', '--to'))
      await exits(change(1, 'closing', uuid, '--to', '+1d', ...WHY), 1, failure('change-invalid', 'latest'))
      await exits(change(1, 'closing', uuid, '--now', ...WHY), 1, failure('change-invalid', 'earliest'))
      extend(chain, [aVote(chain, uuid, 0), aVote(chain, uuid, 1)], atSecond(15))
      await exits(change(1, 'closing', uuid, '--now', ...WHY), 1, failure('change-invalid', 3))
      extend(chain, [aVote(chain, uuid, 2)])
      await exits(change(1, 'closing', uuid, '--now', ...WHY, '--json'), 0, '"expiresAt":"2025-01-01T00:32')
      await exits(change(2, 'closing', uuid, '--now'), 0)
      assert.ok(closingOf(recordOf(chain, uuid)) < atSecond(17))
    }))

  it('shows a hold of protocol version 4', () =>
    inTown(async ({ chain, run }) => {
      const uuid = anOpenOne(chain)
      extend(chain, [], atSecond(100))
      await exits(run('election', 'list', '--json'), 0, withFields({ status: 'on-hold' }))
      await exits(
        run('election', 'show', uuid),
        0,
        CHANGES_TEXTS.course.heldByOutage({ time: ANY }),
        CHANGES_TEXTS.outage({ from: ANY, to: ANY, duration: ANY }),
      )
      await exits(run('election', 'result', uuid), 1, failure('not-tallied'))
    }, aChainOfVersion(4)))

  it('reopens a closed election, or releases its count by closing it now', () =>
    inTown(async ({ chain, change, run }) => {
      const uuid = anOpenOne(chain)
      extend(chain, [], atSecond(100))
      await exits(
        run('election', 'result', uuid),
        1,
        failure('not-tallied', 'psephos election release', CHANGES_TEXTS.awaited.standstill),
      )
      await change(1, 'closing', uuid, ...LATER, ...WHY)
      await exits(change(2, 'closing', uuid, ...LATER, ...WHY, '--json'), 0, withFields({ made: true }))
      extend(chain, [aVote(chain, uuid, 0)])
      extend(chain, [], atSecond(240))
      await exits(change(1, 'closing', uuid, '--now', '--json'), 0, withFields({ made: false }))
      await exits(change(2, 'closing', uuid, '--now'), 0)
      extend(chain, [])
      assert.equal(recordOf(chain, uuid).phase, 'decrypting')
    }))

  it('withdraws only a candidate whose name is clear', () =>
    inTown(async ({ chain, change, run }) => {
      const answers = [
        ['Red', 'Ada'],
        ['Blue', 'Bo', 'Ada'],
      ]
      const uuid = anOpenOne(chain, { questions: [{ type: 'Lists', question: 'Who?', answers }] })
      await exits(change(1, 'withdraw', uuid, 'Cy', ...WHY), 2, failure('usage', 'Cy'))
      await exits(change(1, 'withdraw', uuid, 'Ada', ...WHY), 2, failure('usage', 'Ada (Red)', 'Ada (Blue)'))
      for (const registrar of [1, 2] as const) await change(registrar, 'withdraw', uuid, 'Ada (Blue)', ...WHY)
      assert.deepEqual(withdrawalsOf(recordOf(chain, uuid)), [
        { kind: 'withdraw', question: 0, answer: 1, candidate: 1 },
      ])
      await exits(run('election', 'show', uuid), 0, 'Ada (Blue)')
    }))

  it('withdraws an independent with her list, and tells a list from its leader', () =>
    inTown(async ({ chain, change }) => {
      const answers = [
        ['Ada', 'Ada'],
        ['Bo', 'Bo', 'Cy'],
        ['Oak', 'Di'],
      ]
      const uuid = anOpenOne(chain, { questions: [{ type: 'Lists', question: 'Who?', answers }] })
      await exits(
        change(1, 'withdraw', uuid, 'Bo', ...WHY),
        2,
        failure('usage', '--question 1 "Bo"', 'Bo (Bo)'),
      )
      for (const named of [['Ada'], ['Bo', '--question', '1']])
        for (const registrar of [1, 2] as const) await change(registrar, 'withdraw', uuid, ...named, ...WHY)
      assert.deepEqual(
        withdrawalsOf(recordOf(chain, uuid)),
        [0, 1].map((answer) => ({ kind: 'withdraw', question: 0, answer })),
      )
    }))

  it('does not sign a change of a voter whom it cannot name', () =>
    inTown(async ({ chain, change, run }) => {
      const uuid = anOpenOne(chain)
      extend(chain, [aSignature(chain, uuid, 1, aRequest(replacing(0, 6)))])
      const id = idIn(await exits(run('change', 'list', uuid), 0))
      await exits(change(2, 'sign', uuid, id), 2, failure('usage', 'psephos change replace'))
    }))

  it('changes a poll in one step, once the registrars of each electorate have signed', () =>
    inTown(async ({ chain, change }) => {
      const other = aDraft({ registrars: [keyOf('registrar 3')], registrarThreshold: 1 })
      const { id, drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), COMMUNES, [
        aDraft(),
        aDraft(),
        other,
      ])
      for (const draft of drafts) extend(chain, [draftBy(chain, draft)])
      const phases = (): string => drafts.map(({ uuid }) => recordOf(chain, uuid).phase).join()
      const request = idIn(await exits(change(1, 'cancel', id, ...WHY), 0, 'Marathon', 'registrar 3'))
      await exits(change(2, 'cancel', id, '--json'), 0, withFields({ made: false }))
      assert.equal(phases(), 'draft,draft,draft')
      // The last registrar names only its own electorate, and is shown all of them.
      await exits(change(3, 'sign', drafts[2]!.uuid, request), 0, 'Athens', 'Piraeus', 'Marathon')
      assert.equal(phases(), 'abandoned,abandoned,abandoned')
    }))

  it('changes all ballot papers of a series', () =>
    inTown(async ({ change, administer, write, run }) => {
      const { questions, ...common } = FILE
      const papers = ['Mayor', 'Pool'].map((name) => ({ name, questions }))
      const file = write(
        'a.json',
        JSON.stringify({ ...common, papers, latestClosing: '+9d', withdrawals: true }),
      )
      const id: string = JSON.parse(await exits(administer('draft', file, '--json'), 0)).election
      await exits(change(1, 'withdraw', id, 'Ada', ...WHY), 2, failure('usage', '--question 1 "Ada"'))
      const request = idIn(await exits(change(1, 'closing', id, '--to', '+8d', ...WHY), 0, 'Mayor', 'Pool'))
      await exits(change(2, 'sign', id, request, '--json'), 0, withFields({ made: true }))
      assert.equal(JSON.parse((await run('change', 'list', id, '--json')).stdout).changes.length, 2)
    }))
})

const CHOICE = { question: 'Who?', answers: ['Ada', '1.10', 'No'], min: 1, max: 1 }
const FILE = {
  name: 'Council',
  questions: [CHOICE],
  mandatoryTrustees: [{ name: 'Notary', publicKey: Buffer.from(keyOf('notary')).toString('hex') }],
  opensAt: '+5d',
  closesAt: '+7d',
}

describe('correcting an election', () => {
  it('copies a cancelled election with its rules, translations and provisions', () =>
    inTown(async ({ chain, run, administer, path, write }) => {
      const companion = { ...COMPANION, provisions: PROVISIONS }
      const uuid = frozenWith(chain, aDraftWith(companion, { questions: RULED_QUESTIONS }))
      const copy = ['election', 'copy', uuid, '--out', path('copy.yaml')]
      await exits(run(...copy), 1, failure('not-correctable', 'psephos change cancel'))
      await exits(administer('withdraw', uuid, ...WHY), 1, failure('change-invalid', 'psephos change cancel'))
      extend(chain, agreed(chain, uuid, { kind: 'cancel' }))
      await exits(run(...copy), 0)
      const weaker = readFileSync(path('copy.yaml'), 'utf8').replace(
        'registrarThreshold: 2',
        'registrarThreshold: 1',
      )
      await exits(
        administer('draft', write('b.yaml', weaker), '--dry-run'),
        1,
        failure(
          'draft-invalid',
          say.publication.errors.uncorrectable({ name: ANY, cause: 'officers', other: '' }),
        ),
      )
      const drafted = await exits(administer('draft', path('copy.yaml'), '--json'), 0)
      assert.deepEqual(companionOf(recordOf(chain, JSON.parse(drafted).election)), {
        ...companion,
        corrects: uuid,
      })
    }))

  it('copies every kind of question of a withdrawn draft', () =>
    inTown(async ({ chain, run, administer, path, write }) => {
      const ranked = { question: 'Who?', answers: CHOICE.answers }
      const questions = [
        { ...CHOICE, blank: true, seats: 1, majority: 'more than 50% of all ballots', ties: 'answer-order' },
        { ...CHOICE, seats: 5, method: 'dhondt', threshold: 'at least 2.5%' },
        { ...CHOICE, budget: 9, currency: 'EUR', costs: [5, 4, 3], tooCostly: 'skip', ties: 'cheaper-first' },
        {
          ...CHOICE,
          seats: 2,
          cannotWin: 'No',
          majority: 'more than 1/2 of valid votes per seat plus abstentions',
        },
        { ...CHOICE, seats: 5, method: 'dhondt', cannotWin: 'No', threshold: 'at least 3% of all ballots' },
        {
          ...CHOICE,
          budget: 9.5,
          currency: 'EUR',
          cannotWin: 'No',
          costs: { Ada: 0.05, '1.10': 4 },
          tooCostly: 'skip',
        },
        { ...ranked, method: 'stv', seats: 2, tieOrder: ['No', 'Ada', '1.10'], blank: false },
        { ...ranked, method: 'majority-judgment', grades: ['Good', 'Poor'] },
        { ...ranked, method: 'score', points: 7 },
      ]
      const more = {
        description: 'No. #1:\n"two" lines',
        quorum: 'at least 1/4 of total weight',
        oneBallot: true,
      }
      const draft = async (file: string): Promise<string> =>
        JSON.parse(await exits(administer('draft', file, '--json'), 0)).election
      const uuid = await draft(write('a.json', JSON.stringify({ ...FILE, ...more, questions })))
      await exits(administer('withdraw', uuid, ...WHY), 0)
      await exits(run('election', 'show', uuid), 0, CHANGES_TEXTS.course.withdrawn({ time: ANY }))
      await run('election', 'copy', uuid, '--out', path('b.yaml'))
      const [original, copy] = [recordOf(chain, uuid), recordOf(chain, await draft(path('b.yaml')))]
      assert.deepEqual(copy.draft.questions, original.draft.questions)
      assert.ok(copy.draft.description.startsWith(more.description))
      assert.deepEqual(companionOf(copy), { ...companionOf(original), corrects: uuid })
      await exits(administer('withdraw', copy.draft.uuid, ...WHY), 0)
    }))

  it('refuses provisions that cannot work, and takes those at the limits', () =>
    inTown(async ({ administer, write }) => {
      const draft = (fields: object): Promise<CommandRun> =>
        administer('draft', write('a.json', JSON.stringify({ ...FILE, ...fields })), '--dry-run')
      const most = {
        earliestClosing: '+6d',
        latestClosing: '+8d',
        reopenWithin: '7d',
        leastVoters: 3,
        spares: 2000,
      }
      await exits(
        draft(most),
        0,
        /extended.*Minimum of ballots: 3.*7 days.*remove voters: Yes.*needed: 2 of 3/s,
      )
      for (const [fields, text] of [
        [{ spares: 2001 }, failure('draft-invalid', 'spares')],
        [{ leastVoters: 2 }, failure('draft-invalid', 'leastVoters')],
        [{ reopenWithin: '604801s' }, failure('draft-invalid', 'reopenWithin')],
        [{ latestClosing: false }, failure('draft-invalid', 'latestClosing')],
        [{ latestClosing: '+6d' }, failure('draft-invalid', 'latestClosing', say.draft['latest-invalid'])],
        [{ earliestClosing: undefined }, failure('draft-invalid', 'earliestClosing', 'leastVoters')],
        [
          { earliestClosing: '+5d' },
          failure('draft-invalid', 'earliestClosing', say.draft['earliest-invalid']),
        ],
        [
          { earliestClosing: '+8d' },
          failure('draft-invalid', 'earliestClosing', say.draft['earliest-invalid']),
        ],
        [{ oneBallot: 'perhaps' }, failure('draft-invalid', 'oneBallot')],
        [{ exchange: true }, failure('draft-invalid', 'spares')],
        [{ electorates: ['A', 'B'], corrects: aDraft().uuid }, failure('draft-invalid', '"corrects"')],
      ] as const)
        await exits(draft({ ...most, ...fields }), 1, text)
    }))
})
