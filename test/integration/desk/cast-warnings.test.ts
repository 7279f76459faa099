/** What the page of the declaration says about the e-mail that a ballot counts in a voter's name. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { storeRegister } from '../../../apps/desk/model/voters/stored-register.ts'
import { ElectionFolder, storedRegisterPath } from '../../../apps/desk/store/election.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { mailLogOf, serverFile } from '../../../apps/desk/store/mail.ts'
import { makePrivateDirectory } from '../../../apps/office/base/files/read-write.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { atADesk, type DeskBrowser, PASSPHRASE } from '../../support/desk/desk.ts'
import { soon, voted } from '../../support/desk/ending.ts'
import { SECOND } from '../../support/desk/registrar.ts'
import { assertShows, fieldNamed } from '../../support/desk/shows.ts'
import { officeTexts } from '../../support/desk/texts.ts'
import { credentialOf } from '../../support/ledger/changes.ts'
import { decryptBy, electorateDrafts } from '../../support/ledger/endings.ts'
import { extend, recordOf } from '../../support/ledger/ledger-builders.ts'

const [mailing, voter] = ['cast', toHex(credentialOf(0))] as const
const ADA = { name: 'Ada', email: 'ada@athens.example', weight: 1n, credential: voter }

interface Ward {
  readonly folder: ElectionFolder
  readonly name: string
  readonly register: string
}

interface Poll {
  readonly desk: DeskFolder
  readonly wards: readonly Ward[]
  readonly browser: DeskBrowser
  /** Returns the code and the text of the warning on the page that signs the declaration. */
  doubt(): Promise<string>
}

/** Calls `use` when a poll of two electorates is counted. The desk has kept a register of each. */
function withCountedPoll(use: (poll: Poll) => Promise<void>): Promise<void> {
  return atADesk(async ({ chain, folder: path, restart, browser: first }) => {
    const terms = soon(chain)
    const uuids = voted(chain, electorateDrafts(chain, {}, [terms, terms]), 2, 1)
    extend(chain, [], terms.closesAt)
    await first.post('unlock', { next: 'keys', passphrase: PASSPHRASE })
    const desk = await DeskFolder.open(path)
    const wards: Ward[] = []
    for (const uuid of uuids) {
      decryptBy(chain, uuid)
      const { roll, draft } = recordOf(chain, uuid)
      const folder = new ElectionFolder(desk, uuid)
      await makePrivateDirectory(folder.path)
      await storeRegister(folder, roll!.hash, [ADA])
      wards.push({ folder, name: draft.name, register: storedRegisterPath(folder, roll!.hash) })
    }
    const browser = await restart()
    const doubt = async (): Promise<string> => {
      const { text } = await browser.open(`declare?election=${uuids[0]}`)
      assertShows(text, fieldNamed('plan'))
      return /data-code="([^<]*)/.exec(text)?.[1]?.replace('">', ' ') ?? ''
    }
    await use({ desk, wards, browser, doubt })
  }, SECOND)
}

async function noteSent({ folder }: Ward, what: 'handed' | 'refused'): Promise<void> {
  await mailLogOf(folder).note({ what: 'begun', mailing, voters: 1 })
  await mailLogOf(folder).note({ what, mailing, voter })
}

describe('the warning about the e-mail that a ballot counts', () => {
  it('names the electorate that lacks the e-mail, also if another one has just got it', () =>
    withCountedPoll(async ({ wards: [first, second], doubt }) => {
      await noteSent(first!, 'handed')
      assertShows(await doubt(), ['cast-unsent', second!.name, officeTexts.cast.unsent])
      await noteSent(second!, 'handed')
      assertShows(await doubt(), 'cast-recent')
    }))

  it('stays until the clerk has reached a voter whose e-mail was refused', () =>
    withCountedPoll(async ({ wards, browser, doubt }) => {
      for (const ward of wards) await noteSent(ward, 'refused')
      assertShows(await doubt(), 'cast-unsent')
      for (const { folder } of wards) await browser.send('mail', { election: folder.uuid, voter })
      assert.equal(await doubt(), '')
    }))

  it('does not stop the declaration if the register or the settings of the mail server are damaged', () =>
    withCountedPoll(async ({ desk, wards, doubt }) => {
      for (const file of [wards[0]!.register, serverFile(desk).path]) {
        await writeFile(file, '[')
        assertShows(await doubt(), 'cast-unsent')
      }
    }))
})
