/** The script that founds the containers' network. */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { ROOT } from '../support/source/source-files.ts'

const PATH = [join(ROOT, 'bin'), dirname(process.execPath), process.env.PATH].join(delimiter)

describe('founding a network in containers', () => {
  before(requireBuild)

  it('is done by one script, which leaves what is there as it is', () =>
    inTemporaryDirectory(async (directory) => {
      const found = async (): Promise<readonly string[]> => {
        const words = [join(ROOT, 'ops/docker/found.sh'), directory]
        await promisify(execFile)('sh', words, { env: { PATH }, timeout: MAX_WAIT_MS })
        return readdirSync(directory, { withFileTypes: true })
          .filter((entry) => entry.isDirectory())
          .map(({ name }) => readFileSync(join(directory, name, 'genesis.json'), 'utf8'))
      }
      const files = [...(await found()), ...(await found())]
      assert.deepEqual([files.length, new Set(files).size], [8, 1])
    }))
})
