/** Commands name the parties that hold an election's key and decide on its roll. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { TEXTS as CUSTODY_TEXTS } from '../../../../apps/locales/compiled/custody.ts'
import { say } from '../../../../apps/office/base/diagnostics/message.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { answersFile } from '../../../support/basics/answers-file.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { ANY, assertFails, assertLacks, assertShows } from '../../../support/doors/outcomes.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'

const COURT = { name: 'Court', publicKey: keyOf('trustee 1') }
const UNIVERSITY = { name: 'University', publicKey: keyOf('trustee 2') }
const aTown = (protocolVersion: number = NEWEST_VERSION): TestChain =>
  aChain(aGenesis({ trustees: [COURT, UNIVERSITY], protocolVersion }))
/** The last protocol version whose ledger takes a draft with the name of an institution for another key. */
const TAKES_BORROWED = 3
/** The second name has a Cyrillic letter. */
const BORROWED: Partial<ElectionDraft> = {
  mandatoryTrustees: [
    { name: 'Court', publicKey: keyOf('administrator 1') },
    { name: 'Univ\u0435rsity', publicKey: keyOf('another key of the administrator') },
  ],
}
const OUTSIDE_SUFFICE = CUSTODY_TEXTS.outsideSuffice

/** Publishes a draft and its roll, without signatures. */
function drafted(chain: TestChain, changes: Partial<ElectionDraft>): string {
  const draft = aDraft(changes)
  const { draft: first, chunks } = aPreparation(chain.networkId, draft, aRoll(3))
  extend(chain, [first])
  extend(chain, chunks)
  return draft.uuid
}

async function shown(changes: Partial<ElectionDraft>, chain = aTown()): Promise<string> {
  const uuid = drafted(chain, changes)
  let text = ''
  await withChainCommands(chain, async ({ run }) => {
    text = (await run('election', 'show', uuid)).stdout
  })
  return text
}

describe('the names of parties: a draft with names that are not its own', () => {
  it('has its trustees shown as outside trustees, whatever they are called', async () => {
    const text = await shown(BORROWED, aTown(TAKES_BORROWED))
    assertShows(text, '“Court”', '“Univеrsity”', CUSTODY_TEXTS.outside({ name: 'Court' }))
    assertShows(text, OUTSIDE_SUFFICE)
  })

  it('cannot hide the mark with quotation marks', async () => {
    const text = await shown({ mandatoryTrustees: [{ ...aTrustee('x'), name: 'X” and Court' }] })
    assertShows(text, CUSTODY_TEXTS.alone({ name: 'outside trustee “X and Court”' }))
  })

  it("has the network's trustees shown by their certified names", async () => {
    const text = await shown({ mandatoryTrustees: [{ ...COURT, name: 'Notary' }, UNIVERSITY] })
    assertShows(text, CUSTODY_TEXTS.all({ names: 'Court, University' }))
    assert.doesNotMatch(text, /outside/i)
  })

  it('has its texts about the administrator and the credential authority shown as unconfirmed', async () => {
    const text = await shown({ administratorName: 'Court', credentialAuthorityName: 'University' })
    assertShows(text, CUSTODY_TEXTS.claimedAdministrator({ name: 'Court' }))
    assertShows(text, CUSTODY_TEXTS.claimedAuthority({ name: 'University', registrars: ANY }))
    const honest = await shown({
      administratorName: 'administrator 1',
      credentialAuthorityName: 'registrar 2',
    })
    assert.doesNotMatch(honest, /not confirmed/)
  })

  it('is shown to its administrator before it is published', async () => {
    await withChainCommands(aTown(), async ({ run, write, key }) => {
      const trustees = [{ name: 'Notary', publicKey: toHex(keyOf('notary')) }]
      const draft = { name: 'The bridge', questions: QUESTIONS, trustees, opensAt: '+1d', closesAt: '+2d' }
      const file = write('draft.json', JSON.stringify(draft))
      const { stderr } = await run(
        'election',
        'draft',
        file,
        '--dry-run',
        '--key',
        await key('administrator 1'),
      )
      assertShows(stderr, say.custody.alone({ names: 'outside trustee “Notary”' }))
      assert.equal(stderr.match(/alone could read every ballot/g)?.length, 1)
    })
  })

  it('is shown to a registrar, who can refuse to sign its roll', async () => {
    const chain = aTown()
    const uuid = drafted(chain, { mandatoryTrustees: [aTrustee('Friend'), aTrustee('Cousin')] })
    await withChainCommands(chain, async ({ run, runAt, write, key }) => {
      const file = write('roll.json', publicCredentialsJson(aRoll(3), false))
      assertShows((await run('roll', 'check', file, '--election', uuid)).stdout, OUTSIDE_SUFFICE)
      // The first question is about the short election.
      const answers = ['yes', 'no']
      const person = { ask: async () => answers.shift()! }
      const signing = await runAt(person, 'roll', 'sign', uuid, file, '--key', await key('registrar 2'))
      assertFails(signing, 'not-confirmed', say.custody.outside)
      assert.deepEqual(recordOf(chain, uuid).rolls[0]?.signers, [])
    })
  })

  it('is shown to a voter before the ballot is cast', async () => {
    const chain = aTown(TAKES_BORROWED)
    const uuid = drafted(chain, BORROWED)
    await withChainCommands(chain, async ({ run, write, path }) => {
      const letter = write('letter.txt', 'TRiAL-7nKw4p-Hx9Qd-m3VbYe')
      const { stderr } = await run(
        'vote',
        uuid,
        '--credential',
        letter,
        '--answers',
        answersFile('[[1,0]]'),
        '--keep',
        path('kept'),
      )
      assertShows(stderr, OUTSIDE_SUFFICE)
    })
  })
})

describe('an election that one party controls', () => {
  it('says that one registrar decides, if the threshold of registrars is one', async () => {
    assertShows(await shown({ registrarThreshold: 1 }), CUSTODY_TEXTS.oneRegistrar({ names: ANY }))
    assertLacks(await shown({}), CUSTODY_TEXTS.oneRegistrar({ names: ANY }))
  })

  it('has a report that says that each trustee has the whole key, if the threshold of trustees is one', async () => {
    const chain = aTown()
    const uuid = anOpenElection(chain, { draft: thresholdTrustees(2, 1) })
    await withChainCommands(chain, async ({ run, path }) => {
      await run('records', uuid, '--html', path('report.html'))
      const report = readFileSync(path('report.html'), 'utf8')
      assert.doesNotMatch(report, /never in one place/)
      assertShows(report, CUSTODY_TEXTS.eachAlone({ names: 'Court, University' }))
    })
  })
})
