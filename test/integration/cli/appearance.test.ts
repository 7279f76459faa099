/** Drafts with a logo, statements, pictures and documents, by the commands. */

import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { unwrap } from '../../../core/base/result.ts'
import { createCredential } from '../../../core/election/voters/credentials.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { missingPieces } from '../../../core/ledger/record/preconditions.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { type ChainCommands, withChainCommands } from '../../support/client/chain-commands.ts'
import { assertShows, failure } from '../../support/doors/outcomes.ts'
import {
  aCouncil,
  aCouncilDraft,
  aPublishedPortrait,
  saveCouncilFiles,
} from '../../support/ledger/appearance.ts'
import {
  aChain,
  aGenesis,
  anOpenElection,
  aTrustee,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aPerson, type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const GUIDE = readFileSync(new URL('../../../docs/guides/appearance.md', import.meta.url), 'utf8')
/** The guide's example, with its dates moved to next year. */
const EXAMPLE = /```yaml\n(.*?)```/s
  .exec(GUIDE)![1]!
  .replace(/(?<=At: )\d{4}/g, `${new Date().getFullYear() + 1}`)
const { questions, ...COMMON } = parse(EXAMPLE)
const PIECES = 5

interface Office extends ChainCommands {
  readonly chain: TestChain
  /** Runs a command with the administrator's key and `--json`. */
  readonly act: (...args: readonly string[]) => Promise<CommandRun>
  readonly draft: (file: string | object) => Promise<CommandRun>
}

function inOffice(
  use: (office: Office) => Promise<void>,
  refuses?: (one: Transaction) => boolean,
): Promise<void> {
  const chain = aChain(aGenesis({ trustees: [aTrustee('trustee 1')] }))
  extend(chain, [], Date.now() + 3_600_000)
  return withChainCommands(
    chain,
    async (commands) => {
      saveCouncilFiles(aCouncil(1), commands.path(''))
      const key = await commands.key('administrator 1')
      const act: Office['act'] = (...args) => commands.run(...args, '--key', key, '--json')
      const draft: Office['draft'] = (file) =>
        act(
          'election',
          'draft',
          commands.write('draft.yaml', typeof file === 'string' ? file : JSON.stringify(file)),
        )
      await use({ ...commands, chain, act, draft })
    },
    refuses,
  )
}

function done({ exitCode, stdout, stderr }: CommandRun): { election: string } {
  assert.equal(exitCode, 0, stdout + stderr)
  return JSON.parse(stdout)
}

/** Asserts that all elections have their files, and returns how many drafts and pieces the chain holds. */
function stored(chain: TestChain): readonly number[] {
  const all = chain.blocks.flatMap(({ transactions }) =>
    transactions.map((one) => unwrap(decodeTransaction(one))),
  )
  const drafts = all.filter((one) => one.kind === 'draft')
  for (const { draft } of drafts) assert.equal(missingPieces(recordOf(chain, draft.uuid)), 0)
  return [drafts.length, all.filter(({ kind }) => kind === 'filePiece').length]
}

describe('a draft with files', () => {
  it('is shown to its administrator and to registrars, with statements and their translations', () =>
    inOffice(async ({ draft, run, path, write }) => {
      const shown = ['Town of Marathon', 'Ada', '180 × 240', 'I will build', 'Notice of']
      const { election } = done(await draft(EXAMPLE))
      const dry = ['draft', path('draft.yaml'), '--key', path('administrator 1.key'), '--dry-run']
      assertShows((await run('election', ...dry)).stderr, shown)
      const voters = ['--voters', write('voters.csv', 'name\nAl\nBea\nCy\n'), '--election', election]
      await runCommand(['credentials', 'generate', ...voters, '--out', path('codes')])
      const { stderr } = await run('roll', 'check', path('codes/roll.json'), '--election', election)
      assertShows(stderr, shown)
      assertShows(stderr, 'psephos election files', 'Ich baue')
      await run('election', 'files', election, '--out', path('saved'))
      assert.ok(readFileSync(path('saved/question-1-answer-1.jpg')).equals(aPublishedPortrait(0)))
    }))

  for (const [kind, fields, drafts] of [
    ['an election', { questions }, 1],
    ['a poll', { questions, electorates: ['North', 'South', 'West'] }, 3],
    ['ballot papers', { papers: ['One', 'Two'].map((name) => ({ name, questions })) }, 2],
    ['an election with exchanges', { questions, exchange: true }, 3],
  ] as const)
    it(`is continued after an interruption, and stores each piece once: ${kind}`, () => {
      let isCut = true
      return inOffice(
        async ({ draft, chain }) => {
          assertShows((await draft({ ...COMMON, ...fields })).stdout, 'not now')
          isCut = false
          done(await draft({ ...COMMON, ...fields }))
          assert.deepEqual(stored(chain), [drafts, PIECES])
        },
        (one) => isCut && one.kind === 'filePiece' && one.index === 2,
      )
    })

  it('keeps its appearance in a corrected copy, also with lists', () =>
    inOffice(async ({ draft, act, run, path, chain }) => {
      const lists = [
        { name: 'Left', candidates: ['Cy'] },
        { name: 'Right', statement: 'Ours', candidates: questions[0].answers },
      ]
      const { election } = done(
        await draft({ ...COMMON, questions: [...questions, { question: 'Which?', lists }] }),
      )
      done(await act('election', 'withdraw', election, '--reason', 'Typo', '--yes', '--json'))
      done(await run('election', 'copy', election, '--out', path('copy.yaml'), '--json'))
      const copy = done(await act('election', 'draft', path('copy.yaml'))).election
      const { appearance } = companionOf(recordOf(chain, copy))
      assert.deepEqual(appearance, companionOf(recordOf(chain, election)).appearance)
      assert.deepEqual(appearance?.questions?.[1], { statements: [2, 3], pictures: [3] })
      assert.deepEqual(stored(chain), [2, PIECES])
    }))

  it('shows a voter the statements in a random order', () => {
    const chain = aChain()
    const typed = createCredential(randomBytes)
    const uuid = anOpenElection(chain, { draft: aCouncilDraft(aCouncil(15)), code: typed })
    return withChainCommands(chain, async ({ runAt, write }) => {
      const code = write('code.txt', typed)
      const { stderr } = await runAt(aPerson('7', 'no'), 'vote', uuid, '--credential', code)
      assertShows(stderr, '7 Candidate 7', 'I have lived here for 8 years')
      const order = stderr.match(/\d+(?= +Candidate)/g)!.map(Number)
      assert.notDeepEqual(
        order,
        order.toSorted((a, b) => a - b),
      )
    })
  })

  it('names each mistake, and publishes nothing', () =>
    inOffice(async ({ draft, chain }) => {
      for (const [right, wrong, message] of [
        ['1.jpg', '7.jpg', failure('file-not-found', '7.jpg')],
        ['1.jpg', 'Notice.pdf', failure('not-a-picture', 'Notice.pdf')],
        ['file: Notice.pdf', 'file: 1.jpg', failure('not-a-pdf', '1.jpg')],
        ['picture:', 'photo:', failure('draft-invalid', 'photo')],
        ['"#1d4f91"', 'blue', failure('draft-invalid', 'colour')],
        ['randomOrder: true', 'randomOrder: often', failure('draft-invalid', 'randomOrder')],
        ['statement: I', 'statement: We', failure('draft-invalid', 'translations.de')],
      ] as const)
        assertShows((await draft(EXAMPLE.replace(right, wrong))).stdout, message)
      assert.deepEqual(stored(chain), [0, 0])
    }))
})
