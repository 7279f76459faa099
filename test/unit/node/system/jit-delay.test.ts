import { strict as assert } from 'node:assert'
import { syncBuiltinESMExports } from 'node:module'
import { mock } from 'node:test'
import v8 from 'node:v8'
import { endJitDelayAfterTransactions } from '../../../../node/system/process/jit-delay.ts'

/** Returns the V8 flags that a daemon sets for blocks with these numbers of transactions. */
function flagsAfter(blocks: readonly number[]): readonly string[] {
  const flags: string[] = []
  mock.method(v8, 'setFlagsFromString', (flag: string) => void flags.push(flag))
  syncBuiltinESMExports()
  try {
    endJitDelayAfterTransactions({
      onBlock: (listener) => {
        for (const transactions of blocks) listener({ transactions })
      },
    })
    return flags
  } finally {
    mock.reset()
    syncBuiltinESMExports()
  }
}

describe("the delay of a daemon's compiler", () => {
  it('ends once, with the block that has the 6,000th transaction', () => {
    const ended = process.versions.node.startsWith('20.') ? ['--interrupt-budget=67584'] : []
    assert.deepEqual(flagsAfter([5000, 0, 999]), [])
    assert.deepEqual(flagsAfter([5000, 0, 999, 1]), ended)
    assert.deepEqual(flagsAfter([7000, 0, 7000]), ended)
  })

  it('ends after 30 blocks of a crowd, but not after as many smaller ones', () => {
    assert.deepEqual(flagsAfter(Array(30).fill(16)), flagsAfter([6000]))
    assert.deepEqual(flagsAfter(Array(29).fill(16)), [])
    assert.deepEqual(flagsAfter(Array(30).fill(15)), [])
  })
})
