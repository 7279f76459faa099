import { strict as assert } from 'node:assert'
import { chmodSync, mkdirSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createPrivateFolder } from '../../../node/system/process/compile-cache.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { naming } from '../../support/doors/outcomes.ts'

describe('the folder of the compile cache', () => {
  before(function () {
    // Windows has no permission bits.
    if (process.platform === 'win32') this.skip()
  })

  it('is created for the user alone', () =>
    inTemporaryDirectory(async (directory) => {
      assert.equal(createPrivateFolder(directory), join(directory, 'psephos'))
      assert.equal(statSync(join(directory, 'psephos')).mode & 0o777, 0o700)
    }))

  it('is not created in a directory that is shared, missing or relative', () =>
    inTemporaryDirectory(async (directory) => {
      assert.throws(() => createPrivateFolder(join(directory, 'missing')), naming('ENOENT'))
      assert.equal(createPrivateFolder('.'), undefined)
      chmodSync(directory, 0o1777)
      assert.equal(createPrivateFolder(directory), undefined)
      assert.deepEqual(readdirSync(directory), [])
    }))

  it('is not used if others can write to it', () =>
    inTemporaryDirectory(async (directory) => {
      mkdirSync(join(directory, 'psephos'))
      chmodSync(join(directory, 'psephos'), 0o770)
      assert.equal(createPrivateFolder(directory), undefined)
    }))
})
