import { join } from 'node:path'
import { createMemoryFiles, systemFiles } from '../../../storage/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { filesSuite } from '../../support/contract/files-suite.ts'

filesSuite('in memory', { with: (use) => use(createMemoryFiles(), '/home/data/file') })

filesSuite('of the system', {
  with: (use) =>
    inTemporaryDirectory((directory) => use(systemFiles, join(directory, 'home', 'data', 'file'))),
})
