/**
 * The bounds that make the kernel's limb operations safe (`core/crypto/kernel/assembly/field.ts`), checked at
 * every operation: a build of the kernel that stops where one is passed runs all that is promised of the
 * arithmetic.
 */
import { createKernelArithmetic } from '../../../core/crypto/kernel/kernel-arithmetic.ts'
import { KernelMemory } from '../../../core/crypto/kernel/memory.ts'
import { compileKernel, HARDLY_OPTIMISED } from '../../../scripts/build-kernel.ts'
import { arithmeticSuite } from '../../support/contract/arithmetic-suite.ts'
import { bulkSuite } from '../../support/contract/bulk-suite.ts'
import { proofBatchSuite } from '../../support/contract/proof-batch-suite.ts'

for (const kind of ['fused', 'simd'] as const)
  describe(`the bounds of the ${kind} kernel`, () => {
    let memory: KernelMemory | undefined
    const checking = (): ReturnType<typeof createKernelArithmetic> => {
      if (memory === undefined) throw new Error('the kernel is compiled before its tests')
      return createKernelArithmetic(memory)
    }

    before(async () => {
      const binary = await compileKernel(kind, ['--use', 'CHECK_BOUNDS=ASC_TARGET', HARDLY_OPTIMISED])
      memory = new KernelMemory(new WebAssembly.Module(binary), kind)
    })

    arithmeticSuite('with all bounds checked', checking)
    bulkSuite('with all bounds checked', () => checking().bulk!)
    proofBatchSuite('with all bounds checked', (...batch) => checking().withBatch(...batch))
  })
