/** A registrar sees another one's roll on its way, and publishes it first under its own key. */

import { strict as assert } from 'node:assert'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { PLACES } from '../../../apps/desk/afterwards/places.ts'
import { ElectionFolder } from '../../../apps/desk/folder/election.ts'
import { settleCodes } from '../../../apps/desk/voters/code-sets.ts'
import { readLetters } from '../../../apps/office/letters/letters.ts'
import { readRoll } from '../../../apps/office/voters/roll.ts'
import { toHex } from '../../../core/base/index.ts'
import { rollEntries } from '../../../core/election/index.ts'
import { splitRoll, type Transaction, withStep } from '../../../core/ledger/index.ts'
import type { Stepped } from '../../../core/ledger/transactions/steps.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { atADesk, type Browser, PASSPHRASE } from '../../support/desk/desk.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { rollSignatureBy } from '../../support/ledger/roll-builders.ts'

type AtADesk = Parameters<Parameters<typeof atADesk>[0]>[0]

const CHEAT = 'registrar 2'
const { uuid } = aDraft()

function cheatSends(chain: TestChain, body: Stepped): void {
  const stepped = withStep(recordOf(chain, uuid), { ...body, registrar: keyOf(CHEAT) })
  extend(chain, [signed(chain.networkId, stepped, CHEAT)])
}

function cheatSigns(chain: TestChain, rollHash: Uint8Array): void {
  cheatSends(chain, { kind: 'rollSignature', uuid, registrar: keyOf(CHEAT), rollHash })
}

/** Copies the chunks in `batch`. Returns the hash of their roll. */
function cheatCopies(chain: TestChain, batch: readonly Transaction[]): Uint8Array | undefined {
  const chunks = batch.filter((one) => one.kind === 'rollChunk')
  for (const { signature: _, ...chunk } of chunks) cheatSends(chain, chunk)
  return chunks[0]?.rollHash
}

/** The clerk makes codes for three voters, and then corrects the list to four. */
async function correctTheRoll(chain: TestChain, browser: Browser, meanwhile?: () => void): Promise<void> {
  const draft = aDraft({
    registrars: [keyOf('registrar 1'), keyOf(CHEAT)],
    registrarThreshold: 2,
    mandatoryTrustees: [],
    trustees: [aTrustee('trustee 1')],
    trusteeThreshold: 1,
    closesAt: Date.now() + 3_000_000,
  })
  extend(chain, [aPreparation(chain.networkId, draft, aRoll(3), false).draft])
  const bring = async (list: string): Promise<void> => {
    const { text } = await browser.send('voters', { election: uuid, does: 'bring', list: Buffer.from(list) })
    const seen = /name="seen" value="(\w+)"/.exec(text)?.[1] ?? ''
    await browser.send('voters', { election: uuid, does: 'take', seen, passphrase: PASSPHRASE })
  }
  await bring('name\nAda\nBen\nCy\n')
  await browser.send('codes', { election: uuid, passphrase: PASSPHRASE })
  meanwhile?.()
  await bring('name\nAda\nBen\nCy\nDi\n')
}

/** Asserts that the desk has the codes of the accepted roll, and no others. */
async function assertHasCodes({ chain, browser, folder }: AtADesk, voters: number): Promise<void> {
  // Sending this form makes the desk read the record afresh.
  await browser.send('codes', { election: uuid, passphrase: PASSPHRASE })
  const { roll } = recordOf(chain, uuid)
  const directory = join(folder, 'elections', uuid)
  const kept = await readRoll(join(directory, 'credentials', 'roll.json'))
  assert.deepEqual([roll?.voters, roll?.hash], [voters, kept.hash])
  const names = await readdir(directory)
  assert.deepEqual(
    names.filter((name) => name.startsWith('credentials')),
    ['credentials'],
  )
}

describe("a registrar that publishes a copy of another one's roll", () => {
  it('cannot have it accepted after its author has signed another one @long', async () => {
    let copy: Uint8Array | undefined
    const sent = (batch: readonly Transaction[], chain: TestChain): void => {
      copy ??= cheatCopies(chain, batch)
    }
    await atADesk(
      async (desk) => {
        const { chain, browser } = desk
        await correctTheRoll(chain, browser)
        cheatSigns(chain, copy!)
        assert.equal(recordOf(chain, uuid).roll, undefined)
        cheatSigns(chain, recordOf(chain, uuid).rolls[1]!.hash)
        await assertHasCodes(desk, 4)
      },
      { protocolVersion: 4, sent },
    )
  })

  it('cannot make its author begin again by dropping the copy before it is signed @long', async () => {
    let [drops, most] = [0, 2]
    let copy: Uint8Array | undefined
    const sent = (batch: readonly Transaction[], chain: TestChain): void => {
      if (batch[0]?.kind === 'rollChunk' && drops < most) copy ??= cheatCopies(chain, batch)
      else if (copy !== undefined) {
        cheatSends(chain, splitRoll(uuid, keyOf(CHEAT), aRoll(5 + drops++), false)[0]!)
        copy = undefined
      }
    }
    await atADesk(
      async (desk) => {
        const { chain, browser } = desk
        const signedRoll = () => recordOf(chain, uuid).rolls.find(({ signers }) => signers.length > 0)
        await correctTheRoll(chain, browser, () => {
          assert.deepEqual([drops, signedRoll()?.signers], [2, [keyOf('registrar 1')]])
          most = 3
        })
        assert.equal(drops, 3)
        cheatSigns(chain, signedRoll()!.hash)
        await assertHasCodes(desk, 4)
      },
      { protocolVersion: 4, sent },
    )
  })

  it('leaves the desk with the old codes if it signs the copy during the correction @long', async () => {
    let copy: Uint8Array | undefined
    const sent = (batch: readonly Transaction[], chain: TestChain): void => {
      copy ??= cheatCopies(chain, batch)
      if (batch[0]?.kind === 'rollSignature' && recordOf(chain, uuid).rolls.length === 2)
        cheatSigns(chain, copy!)
    }
    await atADesk(
      async (desk) => {
        const { chain, browser } = desk
        await correctTheRoll(chain, browser)
        await assertHasCodes(desk, 3)
      },
      { protocolVersion: 4, sent },
    )
  })

  it('leaves the desk with the old codes if it publishes them again, and the roll is accepted @long', async () => {
    const chunks: Transaction[] = []
    const sent = (batch: readonly Transaction[]): void => {
      if (chunks.length === 0) chunks.push(...batch)
    }
    await atADesk(
      async (desk) => {
        const { chain, browser } = desk
        await correctTheRoll(chain, browser)
        const rollHash = cheatCopies(chain, chunks)!
        cheatSigns(chain, rollHash)
        const body = { kind: 'rollSignature', uuid, registrar: keyOf('registrar 1'), rollHash } as const
        extend(chain, [signed(chain.networkId, withStep(recordOf(chain, uuid), body), 'registrar 1')])
        await assertHasCodes(desk, 3)
      },
      { protocolVersion: 4, sent },
    )
  })
})

describe('a registrar that has a copy with weights of 1 accepted', () => {
  it("leaves the author's desk with its codes and letters, also after a correction @long", async () => {
    const chunks: Transaction[] = []
    const sent = (batch: readonly Transaction[]): void => void chunks.push(...batch)
    await atADesk(
      async ({ chain, browser, folder }) => {
        await correctTheRoll(chain, browser)
        const { entries } = chunks.find((one) => one.kind === 'rollChunk')!
        const [twin] = splitRoll(uuid, keyOf(CHEAT), entries, true)
        cheatSends(chain, twin!)
        cheatSigns(chain, twin!.rollHash)
        const registrar = keyOf('registrar 1')
        const body = { kind: 'rollSignature', uuid, registrar, rollHash: twin!.rollHash } as const
        extend(chain, [signed(chain.networkId, withStep(recordOf(chain, uuid), body), 'registrar 1')])
        await browser.send('codes', { election: uuid, passphrase: PASSPHRASE })
        assert.match((await browser.open(`election?election=${uuid}`)).text, /href="[^"]*letters\?/)
        const directory = join(folder, 'elections', uuid, 'credentials')
        const roll = join(directory, 'roll.json')
        assert.deepEqual(rollEntries(await readRoll(roll)), entries)
        await withChainCommands(chain, async ({ run, write }) => {
          const draft = write('show.json', (await run('election', 'show', uuid, '--json')).stdout)
          await readLetters(directory, { draft, where: 'here', language: 'en' })
          const list = ['--voters', write('list.csv', 'name\nAda\nBen\nCy\n')]
          const given = ['--election', uuid, ...list, '--register', join(directory, 'register.csv')]
          assert.doesNotMatch((await run('roll', 'check', roll, ...given)).stderr, /error/)
        })
      },
      { protocolVersion: 4, sent },
    )
  })
})

describe("a registrar that has a roll accepted which is none of the desk's", () => {
  it('does not make the desk delete any codes, and all are found when the election is put away', () =>
    atADesk(
      async ({ chain, browser, folder }) => {
        await correctTheRoll(chain, browser)
        const election = new ElectionFolder({ path: folder } as never, uuid)
        const before = await readdir(election.path)
        await settleCodes(election, '0'.repeat(64))
        assert.deepEqual(await readdir(election.path), before)
        const found = (await PLACES.codes.find(election.path)).join()
        assert.match(found, /credentials\.csv.*credentials\.roll-/)
      },
      { protocolVersion: 4 },
    ))
})

describe('a registrar that signs a roll so that its author cannot replace it', () => {
  it("does not keep the author's desk from taking the corrected list @long", async () => {
    await atADesk(
      async ({ chain, browser, folder }) => {
        // The author's signature is withdrawn first, so that the cheat's signature does not accept the roll.
        await correctTheRoll(chain, browser, () => {
          const { hash } = recordOf(chain, uuid).rolls[0]!
          const [chunk] = splitRoll(uuid, keyOf(CHEAT), aRoll(2), false)
          cheatSends(chain, chunk!)
          extend(chain, [rollSignatureBy(chain, uuid, 'registrar 1', 2)])
          cheatSigns(chain, hash)
        })
        const journal = JSON.parse(await readFile(join(folder, 'elections', uuid, 'journal.json'), 'utf8'))
        assert.equal(journal.voters.voters, 4)
        await browser.send('codes', { election: uuid, passphrase: PASSPHRASE })
        assert.equal(recordOf(chain, uuid).roll, undefined, 'the desk has signed the codes of the old list')
        assert.equal(journal.codeSets[toHex(recordOf(chain, uuid).rolls[0]!.hash)].voters, 3)
      },
      { protocolVersion: 4 },
    )
  })
})
