/** Changes of plans, by the commands of administrators and registrars. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { isoTime } from '../../../core/base/iso-time.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { closingOf, withdrawalsOf } from '../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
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
import { idIn, inTown, says } from '../../support/office/town.ts'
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
  it('cancels only with the second signature, and says so', () =>
    inTown(async ({ chain, change, run }) => {
      const uuid = anOpenOne(chain)
      extend(chain, [aVote(chain, uuid, 0)])
      await says(
        change(1, 'cancel', uuid, ...WHY),
        /Not made yet.*for: registrar 2, registrar 3.*one cast ballot stops counting/s,
      )
      await says(change(1, 'cancel', uuid, ...WHY, '--json'), /"made":false.*Signed by: registrar 1\./s)
      assert.equal(recordOf(chain, uuid).phase, 'open')
      await says(change(2, 'cancel', uuid), /A mishap.*is made. Signed by registrar 1, registrar 2/s)
      await says(change(2, 'cancel', uuid), /Nothing is left to sign/)
      await says(run('election', 'list'), /cancelled +The bridge/)
      await says(run('election', 'show', uuid), /phase +cancelled\n.*1 cast, none counting.*A mishap/s)
      await says(run('election', 'result', uuid), /was cancelled and is not counted: A mishap/, 1)
    }))

  it('signs nothing without consent or a fit reason', () =>
    inTown(async ({ chain, change, run, runAt, key }) => {
      const uuid = anOpenOne(chain)
      const args = ['change', 'cancel', uuid, ...WHY, '--key', await key('registrar 3')]
      await says(run(...args), /nothing was signed/, 1)
      await says(runAt(aPerson('no'), ...args), /nothing was signed/, 1)
      await says(change(1, 'cancel', uuid), /Give a --reason/, 2)
      await says(change(1, 'cancel', uuid, '--reason', 'a\nb'), /one line/, 2)
      await says(change(1, 'cancel', uuid, '--reason', `${'誤'.repeat(100)}.`), /301 bytes/, 2)
      await says(run('change', 'list', uuid), /No request waits/)
      await says(change(1, 'cancel', uuid, '--reason', '誤'.repeat(100)), /Not made/)
      await says(runAt(aPerson('yes'), ...args), /count separately.*Not made/s)
    }))

  it('retracts a signature, asks anew, and signs by id', () =>
    inTown(async ({ chain, change, run }) => {
      const uuid = anOpenOne(chain)
      const first = idIn(await says(change(1, 'closing', uuid, ...LATER, ...WHY), /Not made/))
      await says(change(2, 'retract', uuid, first), /no signature of yours/, 1)
      await says(change(1, 'retract', uuid, first), /no longer counts/)
      await says(change(2, 'sign', uuid, first), /was retracted or has expired/, 1)
      await change(1, 'closing', uuid, ...LATER, ...WHY)
      const second = idIn(await says(run('change', 'list', uuid), /Closing on .* instead of/))
      await says(change(2, 'sign', uuid, second.slice(0, 8)), /unknown-request/, 1)
      await says(change(2, 'sign', uuid, second, '--json'), /"made":true/)
      await says(change(1, 'retract', uuid, second), /too late/, 1)
      await says(change(1, 'closing', uuid, ...LATER), /Nothing is left/)
      await says(run('election', 'show', uuid), /6 voters.*moved the closing.*A mishap/s)
      await says(run('election', 'show', uuid, '--json'), /"closesAt":"2025-01-01T00:04:00/)
    }))

  it('keeps the closing within the limits of the draft', () =>
    inTown(async ({ chain, change }) => {
      const uuid = anOpenOne(chain)
      await says(change(1, 'closing', uuid, ...WHY), /either --to/, 2)
      await says(change(1, 'closing', uuid, '--to', '+1d', ...WHY), /after the latest/, 1)
      await says(change(1, 'closing', uuid, '--now', ...WHY), /before the earliest/, 1)
      extend(chain, [aVote(chain, uuid, 0), aVote(chain, uuid, 1)], atSecond(15))
      await says(change(1, 'closing', uuid, '--now', ...WHY), /needs 3 ballots/, 1)
      extend(chain, [aVote(chain, uuid, 2)])
      await says(change(1, 'closing', uuid, '--now', ...WHY, '--json'), /"expiresAt":"2025-01-01T00:32/)
      await says(change(2, 'closing', uuid, '--now'), /is made/)
      assert.ok(closingOf(recordOf(chain, uuid)) < atSecond(17))
    }))

  it('shows a hold of protocol version 4', () =>
    inTown(async ({ chain, run }) => {
      const uuid = anOpenOne(chain)
      extend(chain, [], atSecond(100))
      await says(run('election', 'list'), /on hold/)
      await says(run('election', 'show', uuid), /phase +on hold.*count waits until.*stood still from/s)
      await says(run('election', 'result', uuid), /count is on hold until/, 1)
    }, aChainOfVersion(4)))

  it('reopens a closed election, or releases its count by closing it now', () =>
    inTown(async ({ chain, change, run }) => {
      const uuid = anOpenOne(chain)
      extend(chain, [], atSecond(100))
      await says(run('election', 'result', uuid), /stood still.*psephos election release/, 1)
      await change(1, 'closing', uuid, ...LATER, ...WHY)
      await says(change(2, 'closing', uuid, ...LATER, ...WHY), /Reopen the voting.*is made/s)
      extend(chain, [aVote(chain, uuid, 0)])
      extend(chain, [], atSecond(240))
      await says(change(1, 'closing', uuid, '--now'), /Release the count.*Not made/s)
      await says(change(2, 'closing', uuid, '--now'), /is made/)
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
      await says(change(1, 'withdraw', uuid, 'Cy', ...WHY), /No candidate or list/, 2)
      await says(change(1, 'withdraw', uuid, 'Ada', ...WHY), /"Ada \(Red\)".*"Ada \(Blue\)"/, 2)
      for (const registrar of [1, 2] as const) await change(registrar, 'withdraw', uuid, 'Ada (Blue)', ...WHY)
      assert.deepEqual(withdrawalsOf(recordOf(chain, uuid)), [
        { kind: 'withdraw', question: 0, answer: 1, candidate: 1 },
      ])
      await says(run('election', 'show', uuid), /Withdrawal of “Ada \(Blue\)”/)
    }))

  it('withdraws an independent with her list, and tells a list from its leader', () =>
    inTown(async ({ chain, change }) => {
      const answers = [
        ['Ada', 'Ada'],
        ['Bo', 'Bo', 'Cy'],
        ['Oak', 'Di'],
      ]
      const uuid = anOpenOne(chain, { questions: [{ type: 'Lists', question: 'Who?', answers }] })
      await says(change(1, 'withdraw', uuid, 'Bo', ...WHY), /--question 1 "Bo" or .*"Bo \(Bo\)"/, 2)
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
      const id = idIn(await says(run('change', 'list', uuid), /Replacement/))
      await says(change(2, 'sign', uuid, id), /psephos change replace/, 2)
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
      const request = idIn(
        await says(change(1, 'cancel', id, ...WHY), /Marathon.*Marathon.*waits for: registrar 3\./s),
      )
      await says(change(2, 'cancel', id), /waits for the registrars of its other elections/)
      assert.equal(phases(), 'draft,draft,draft')
      // The last registrar names only its own electorate, and is shown all of them.
      await says(change(3, 'sign', drafts[2]!.uuid, request), /Athens.*Piraeus.*Marathon.*is made/s)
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
      const id: string = JSON.parse(await says(administer('draft', file, '--json'), /"ok":true/)).election
      await says(change(1, 'withdraw', id, 'Ada', ...WHY), /Several have this name/, 2)
      const request = idIn(await says(change(1, 'closing', id, '--to', '+8d', ...WHY), /Mayor.*Pool/s))
      await says(change(2, 'sign', id, request, '--json'), /"made":true/)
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
      await says(run(...copy), /first give psephos change cancel/, 1)
      await says(administer('withdraw', uuid, ...WHY), /only the registrars/, 1)
      extend(chain, agreed(chain, uuid, { kind: 'cancel' }))
      await says(run(...copy), /must vote again/)
      const weaker = readFileSync(path('copy.yaml'), 'utf8').replace(
        'registrarThreshold: 2',
        'registrarThreshold: 1',
      )
      await says(administer('draft', write('b.yaml', weaker), '--dry-run'), /a copy keeps them/, 1)
      const drafted = await says(
        administer('draft', path('copy.yaml'), '--json'),
        /remove voters: 1\n.*corrected copy/s,
      )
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
        JSON.parse(await says(administer('draft', file, '--json'), /One ballot only/)).election
      const uuid = await draft(write('a.json', JSON.stringify({ ...FILE, ...more, questions })))
      await says(
        administer('withdraw', uuid, ...WHY),
        /is withdrawn.*stay valid: psephos election copy \w+ --out/s,
      )
      await says(run('election', 'show', uuid), /The administrator withdrew/)
      await run('election', 'copy', uuid, '--out', path('b.yaml'))
      const [original, copy] = [recordOf(chain, uuid), recordOf(chain, await draft(path('b.yaml')))]
      assert.deepEqual(copy.draft.questions, original.draft.questions)
      assert.ok(copy.draft.description.startsWith(more.description))
      assert.deepEqual(companionOf(copy), { ...companionOf(original), corrects: uuid })
      await says(administer('withdraw', copy.draft.uuid, ...WHY), /still corrects/)
    }))

  it('says how to go on after withdrawing ballot papers or a meeting', () =>
    inTown(async ({ administer, write, run, path }) => {
      const { questions, ...common } = FILE
      const papers = ['Mayor', 'Pool'].map((name) => ({ name, questions }))
      const file = write('a.json', JSON.stringify({ ...common, papers }))
      const id: string = JSON.parse(await says(administer('draft', file, '--json'), /"ok":true/)).election
      await says(administer('withdraw', memberUuid(id, 1), ...WHY), /only this ballot paper/)
      await says(administer('withdraw', id, ...WHY), /correct each ballot paper/)
      const meeting = ['meeting', 'draft', write('b.json', JSON.stringify(common)), '--json']
      const drafted = await says(run(...meeting, '--key', path('administrator 1.key')), /"ok":true/)
      await says(administer('withdraw', JSON.parse(drafted).roster, ...WHY), /new meeting needs new letters/)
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
      await says(draft(most), /extended.*Minimum of ballots: 3.*7 days.*remove voters: Yes.*needed: 2 of 3/s)
      for (const [fields, text] of [
        [{ spares: 2001 }, /"spares": must be/],
        [{ leastVoters: 2 }, /from 3 on/],
        [{ reopenWithin: '604801s' }, /at most a week/],
        [{ latestClosing: false }, /needs a latestClosing/],
        [{ latestClosing: '+6d' }, /"latestClosing": .*after the planned end/],
        [{ earliestClosing: undefined }, /"earliestClosing": leastVoters needs one/],
        [{ earliestClosing: '+5d' }, /"earliestClosing": .*within/],
        [{ earliestClosing: '+8d' }, /"earliestClosing": .*within/],
        [{ oneBallot: 'perhaps' }, /true or false/],
        [{ exchange: true }, /leave out "spares"/],
        [{ electorates: ['A', 'B'], corrects: aDraft().uuid }, /a poll cannot/],
      ] as const)
        await says(draft({ ...most, ...fields }), text, 1)
    }))
})
