import { strict as assert } from 'node:assert'
import { Worker } from 'node:worker_threads'
import { fromBase64 } from '../../../core/base/index.ts'
import BINARIES from '../../../core/crypto/kernel/binaries.json' with { type: 'json' }
import { createKernelMemory } from '../../../core/crypto/kernel/memory.ts'
import { wantsRelaxedFlag } from '../../../core/crypto/kernel/relaxed-vectors.ts'

describe('relaxed vectors', () => {
  it('want a flag in the V8 of Node.js 20, and none from that of 21 on', () => {
    for (const version of ['11.3.244.8-node.30', '11.0.226.16']) assert.ok(wantsRelaxedFlag(version), version)
    for (const version of [
      '11.4.183.1',
      '11.8.172.17-node.18',
      '12.4.254.21-node.33',
      '13.6.233.10',
      '113.0.1',
    ])
      assert.ok(!wantsRelaxedFlag(version), version)
  })

  it('are there once a kernel was asked for, in this thread and in others', async () => {
    createKernelMemory('fused')
    const binary = fromBase64(BINARIES.fused) as Uint8Array<ArrayBuffer>
    assert.ok(WebAssembly.validate(binary))
    const program = `
      const { parentPort, workerData } = require('node:worker_threads')
      parentPort.postMessage(WebAssembly.validate(workerData))`
    const worker = new Worker(program, { eval: true, workerData: binary })
    assert.equal(await new Promise((resolve) => worker.once('message', resolve)), true)
  })
})
