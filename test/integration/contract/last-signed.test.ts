import { join } from 'node:path'
import { createMemoryLastSigned, openLastSigned } from '../../../storage/last-signed.ts'
import type { LastSigned } from '../../../storage/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { lastSignedSuite } from '../../support/contract/last-signed-suite.ts'

lastSignedSuite('in memory', { isDurable: false, with: (use) => use(createMemoryLastSigned(), notDurable) })

lastSignedSuite('in a file', {
  isDurable: true,
  with: (use) =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'last-signed.json')
      let guard: LastSigned = await openLastSigned(path)
      const reopen = async (): Promise<LastSigned> => {
        await guard.close()
        guard = await openLastSigned(path)
        return guard
      }
      try {
        await use(guard, reopen)
      } finally {
        await guard.close()
      }
    }),
})

function notDurable(): never {
  throw new Error('it keeps nothing')
}
