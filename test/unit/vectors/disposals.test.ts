/** Upgrades the recorded chains of older protocol versions, and disposes of their elections. */
import { strict as assert } from 'node:assert'
import { equalBytes, toHex } from '../../../core/base/index.ts'
import * as ledger from '../../../core/ledger/index.ts'
import { nextGenesisOf, withStateInternals } from '../../../core/ledger/state/state.ts'
import { aDisposalSignature, passDaysUntil } from '../../support/ledger/disposals.ts'
import { aChain, extend, keyOf, recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { loadChains, type RecordedChain, replay } from './chains/recording.ts'

const REGISTRARS = Array.from({ length: 8 }, (_, i) => `registrar ${i + 1}`)

/** The decisions are put into the state, because some of the chains need a notice of 3,600 blocks. */
function upgrade(recorded: RecordedChain, keepsLists: boolean): TestChain {
  const { after: state } = [...replay(recorded, keepsLists)].at(-1)!
  const chain = { ...aChain(), networkId: state.networkId, state }
  for (let version = ledger.governance(state).version + 1; version <= 7; version++) {
    const { height } = chain.state.head
    const governance = {
      ...ledger.governance(chain.state),
      upgrade: { version, from: height + 1, decided: height },
    }
    chain.state = withStateInternals(chain.state, { governance })
    extend(chain, [])
  }
  return chain
}

function findError({ state }: TestChain, uuid: string): ledger.DisposalError | undefined {
  const find = (other: string) => ledger.electionRecord(state, other)
  return ledger.findDisposalError(find(uuid)!, find, state.head.time, ledger.liveElections(state))
}

/** Lets registrars in office sign for each group that can be disposed of. Returns the elections of these groups. */
function disposeOfAll(chain: TestChain): readonly ledger.ElectionRecord[] {
  const before = ledger.elections(chain.state)
  const wanted = before.filter(({ draft }) => findError(chain, draft.uuid) === undefined)
  const inOffice = REGISTRARS.filter((name) =>
    nextGenesisOf(chain.state).registrars.some(({ publicKey }) => equalBytes(publicKey, keyOf(name))),
  )
  for (const { uuid } of wanted.map(({ draft }) => draft))
    for (const name of inOffice) {
      const members = ledger.listDisposalMembers(recordOf(chain, uuid), (other) =>
        ledger.electionRecord(chain.state, other),
      )
      if (
        findError(chain, uuid) === undefined &&
        members.some((member) => ledger.registrarSeatOf(member, keyOf(name)) >= 0)
      )
        extend(chain, [aDisposalSignature(chain, uuid, name)])
    }
  passDaysUntil(chain, chain.state.head.time + ledger.DISPOSAL_NOTICE_MS)
  extend(chain, [])
  return wanted
}

describe('the elections of recorded chains', () => {
  for (let version = ledger.OLDEST_VERSION; version < 7; version++)
    it(`of version ${version} can be disposed of after the upgrade, with or without their lists in memory`, () => {
      const statuses = new Set<string>()
      for (const recorded of loadChains(`version-${version}`)) {
        const [chain, evicted] = [upgrade(recorded, true), upgrade(recorded, false)]
        const isFinished = ledger
          .elections(chain.state)
          .every(
            (record) => ledger.hasEnded(record) && (!record.ending || ledger.statusOf(record) !== 'tallied'),
          )
        for (const record of disposeOfAll(chain)) {
          const after = recordOf(chain, record.draft.uuid)
          assert.ok(ledger.isDisposed(after), `${recorded.name}: ${record.draft.uuid}`)
          assert.deepEqual(
            [after.result, after.ending, ledger.agreedTotals(after)],
            [record.result, record.ending, ledger.agreedTotals(record)],
          )
          statuses.add(ledger.statusOf(after))
        }
        assert.ok(!isFinished || ledger.elections(chain.state).every(ledger.isDisposed), recorded.name)

        disposeOfAll(evicted)
        assert.equal(toHex(evicted.state.head.id), toHex(chain.state.head.id), recorded.name)
      }
      const expected = [
        'abandoned',
        ...(version < 4 ? [] : ['cancelled']),
        ...(version < 5 ? [] : ['declared', 'failed']),
        'tallied',
      ]
      assert.deepEqual([...statuses].sort(), expected)
    })
})
