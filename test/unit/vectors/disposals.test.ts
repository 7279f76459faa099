/** Upgrades the recorded chains of older protocol versions, and disposes of their elections. */
import { strict as assert } from 'node:assert'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { type DisposalError, findDisposalError } from '../../../core/ledger/disposal/allowed.ts'
import { DISPOSAL_NOTICE_MS } from '../../../core/ledger/limits.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { OLDEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { isDisposed } from '../../../core/ledger/record/disposal.ts'
import { listDisposalMembers } from '../../../core/ledger/record/disposal-group.ts'
import { registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import { hasEnded, statusOf } from '../../../core/ledger/record/status.ts'
import {
  electionRecord,
  elections,
  governance as governanceOf,
  liveElections,
  nextGenesisOf,
  withStateInternals,
} from '../../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { aDisposalSignature, passDaysUntil } from '../../support/ledger/disposals.ts'
import { aChain, extend, keyOf, recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { loadChains, type RecordedChain, replay } from './chains/recording.ts'

const REGISTRARS = Array.from({ length: 8 }, (_, i) => `registrar ${i + 1}`)

/** The decisions are put into the state, because some of the chains need a notice of 3,600 blocks. */
function upgrade(recorded: RecordedChain, keepsLists: boolean): TestChain {
  const { after: state } = [...replay(recorded, keepsLists)].at(-1)!
  const chain = { ...aChain(), networkId: state.networkId, state }
  for (let version = governanceOf(state).version + 1; version <= 7; version++) {
    const { height } = chain.state.head
    const governance = {
      ...governanceOf(chain.state),
      upgrade: { version, from: height + 1, decided: height },
    }
    chain.state = withStateInternals(chain.state, { governance })
    extend(chain, [])
  }
  return chain
}

function findError({ state }: TestChain, uuid: string): DisposalError | undefined {
  const find = (other: string) => electionRecord(state, other)
  return findDisposalError(find(uuid)!, find, state.head.time, liveElections(state))
}

/** Lets registrars in office sign for each group that can be disposed of. Returns the elections of these groups. */
function disposeOfAll(chain: TestChain): readonly ElectionRecord[] {
  const before = elections(chain.state)
  const wanted = before.filter(({ draft }) => findError(chain, draft.uuid) === undefined)
  const inOffice = REGISTRARS.filter((name) =>
    nextGenesisOf(chain.state).registrars.some(({ publicKey }) => equalBytes(publicKey, keyOf(name))),
  )
  for (const { uuid } of wanted.map(({ draft }) => draft))
    for (const name of inOffice) {
      const members = listDisposalMembers(recordOf(chain, uuid), (other) =>
        electionRecord(chain.state, other),
      )
      if (
        findError(chain, uuid) === undefined &&
        members.some((member) => registrarSeatOf(member, keyOf(name)) >= 0)
      )
        extend(chain, [aDisposalSignature(chain, uuid, name)])
    }
  passDaysUntil(chain, chain.state.head.time + DISPOSAL_NOTICE_MS)
  extend(chain, [])
  return wanted
}

describe('the elections of recorded chains', () => {
  for (let version = OLDEST_VERSION; version < 7; version++)
    it(`of version ${version} can be disposed of after the upgrade, with or without their lists in memory`, () => {
      const statuses = new Set<string>()
      for (const recorded of loadChains(`version-${version}`)) {
        const [chain, evicted] = [upgrade(recorded, true), upgrade(recorded, false)]
        const isFinished = elections(chain.state).every(
          (record) => hasEnded(record) && (!record.ending || statusOf(record) !== 'tallied'),
        )
        for (const record of disposeOfAll(chain)) {
          const after = recordOf(chain, record.draft.uuid)
          assert.ok(isDisposed(after), `${recorded.name}: ${record.draft.uuid}`)
          assert.deepEqual(
            [after.result, after.ending, agreedTotals(after)],
            [record.result, record.ending, agreedTotals(record)],
          )
          statuses.add(statusOf(after))
        }
        assert.ok(!isFinished || elections(chain.state).every(isDisposed), recorded.name)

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
