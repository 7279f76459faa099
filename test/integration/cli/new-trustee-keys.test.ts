/** What clerks do by commands while a trustee's institution changes its keys. */

import { strict as assert } from 'node:assert'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { assertFails } from '../../support/doors/outcomes.ts'
import * as end from '../../support/ledger/endings.ts'
import {
  aChange,
  aNewTrusteeKey,
  changeOffices,
  decideOffices,
} from '../../support/ledger/governance-builders.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { YES_NO } from '../../support/office/check-numbers.ts'
import { BARE_TERMS, draftOnLedger, takesDrafts } from '../../support/office/publication.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

interface Scene {
  readonly chain: b.TestChain
  /** Drafts an election with return codes, or else the file, and returns its id. */
  draft(file?: string): Promise<string>
  /** Lets all trustees do their parts of the key ceremony. */
  makeKey(uuid: string): void
  publishRoll(uuid: string): Promise<CommandRun>
  /** Cancels an election, and returns the file of its copy. */
  correct(uuid: string): Promise<string>
}

function withScene(protocolVersion: number, use: (scene: Scene) => Promise<void>): Promise<void> {
  const { trustees } = b.thresholdTrustees(2, 2)
  const chain = b.aChain(b.aGenesis({ trustees, registrars: 1, noticeBlocks: 2, protocolVersion }))
  b.extend(chain, [], Date.now())
  return withChainCommands(chain, async ({ run, write, path, key }) => {
    const [administrator, registrar] = [await key('administrator 1'), await key('registrar 1')]
    const times = { opensAt: isoTime(Date.now() + 3_600_000), closesAt: isoTime(Date.now() + 7_200_000) }
    const fields = {
      ...BARE_TERMS,
      ...times,
      name: 'Bridge',
      questions: [YES_NO],
      returnCodes: true,
      spares: 2,
    }
    const usual = write('draft.json', JSON.stringify(fields))
    await use({
      chain,
      draft: async (file = usual) =>
        takesDrafts(chain)
          ? JSON.parse(succeeded(await run('election', 'draft', file, '--key', administrator, '--json')))
              .election
          : draftOnLedger(chain, fields),
      makeKey: (uuid) => {
        // The builder finds a trustee's private key by its name.
        const { draft } = b.recordOf(chain, uuid)
        const { trustees: known } = b.thresholdTrustees(4, 2)
        const owners = draft.trustees.map(
          ({ publicKey }) => known.find((one) => equalBytes(one.publicKey, publicKey))!,
        )
        b.extend(chain, b.aPreparation(chain.networkId, { ...draft, trustees: owners }, b.aRoll(1)).keys)
        assert.equal(electionCeremony(chain.state, uuid)?.step, 'done')
      },
      publishRoll: async (uuid) => {
        const shown = write('show.json', succeeded(await run('election', 'show', uuid, '--json')))
        const voters = write(
          'voters.csv',
          `Name\n${Array.from({ length: 12 }, (_, i) => `Voter ${i}\n`).join('')}`,
        )
        const options = ['--voters', voters, '--election', uuid, '--draft', shown, '--key', registrar]
        succeeded(await runCommand(['credentials', 'generate', ...options, '--out', path('codes')]))
        return run('roll', 'publish', uuid, path('codes/roll.json'), '--key', registrar)
      },
      correct: async (uuid) => {
        end.agreeOn(chain, uuid, end.CANCEL, ['registrar 1'])
        succeeded(await run('election', 'copy', uuid, '--out', path('copy.json')))
        return path('copy.json')
      },
    })
  })
}

const secondKeyOf = (chain: b.TestChain, uuid: string): string =>
  toHex(b.recordOf(chain, uuid).draft.trustees[1]!.publicKey)

for (const version of [6, 7])
  describe(`a trustee with new keys, in protocol version ${version}`, () => {
    const rotation = aNewTrusteeKey('trustee 2', 'trustee 3', version === 7)

    it('stays fit for return codes through two rotations before the roll', () =>
      withScene(version, async ({ chain, draft, makeKey, publishRoll }) => {
        const uuid = await draft()
        makeKey(uuid)
        changeOffices(chain, rotation)
        changeOffices(chain, aNewTrusteeKey('trustee 2', 'trustee 4', version === 7, 'trustee 3'))
        succeeded(await publishRoll(uuid))
        assert.notEqual(b.recordOf(chain, uuid).roll, undefined)
      }))

    it('is unfit for return codes once its key is removed on purpose', () =>
      withScene(version, async ({ chain, draft, makeKey, publishRoll }) => {
        const uuid = await draft()
        makeKey(uuid)
        const removal = aChange('trustee', { leaving: 'trustee 2' })
        changeOffices(chain, version === 6 ? removal : aNewTrusteeKey('trustee 2', 'trustee 3', false))
        assertFails(await publishRoll(uuid), 'return-codes-unfit')
      }))
  })

describe('a trustee with new keys, in a new draft', () => {
  const rotation = aNewTrusteeKey('trustee 2', 'trustee 3', true)

  it('makes the key of an election that was drafted between the decision and the switch', () =>
    withScene(NEWEST_VERSION, async ({ chain, draft, makeKey, publishRoll }) => {
      decideOffices(chain, 6, rotation)
      const from = chain.state.inside.amendments[0]!.measure.from
      const uuid = await draft()
      assert.ok(chain.state.head.height < from)
      assert.equal(secondKeyOf(chain, uuid), toHex(b.keyOf('trustee 3')))
      while (chain.state.head.height < from) b.extend(chain, [])
      makeKey(uuid)
      assert.equal(await draft(), uuid, 'the file still stands for its election')
      succeeded(await publishRoll(uuid))
    }))

  it('has its newest key in a corrected copy', () =>
    withScene(NEWEST_VERSION, async ({ chain, draft, makeKey, correct }) => {
      decideOffices(chain, 4, rotation)
      const original = await draft()
      for (let i = 0; i < 3; i++) b.extend(chain, [])
      changeOffices(chain, aNewTrusteeKey('trustee 2', 'trustee 4', true, 'trustee 3'))
      const copy = await draft(await correct(original))
      assert.deepEqual(b.recordOf(chain, copy).draft.trustees[1], {
        name: 'trustee 2',
        publicKey: b.keyOf('trustee 4'),
      })
      makeKey(copy)
    }))
})
