import assert from 'node:assert/strict'
import { completeCommands, publishCommand, repeatOptions } from '../../../apps/cli/advice.ts'

describe('advice', () => {
  it('repeats the key and the network that the user gave', () => {
    const given = repeatOptions({
      genesis: 'g',
      checkpoint: 'c',
      peer: ['a', 'b'],
      key: '~k',
      passphraseFile: 'p',
    })
    assert.equal(
      publishCommand('E', 'May vote', given),
      'psephos roll publish E "May vote" --key "~k" --passphrase-file p --genesis g --checkpoint c --peer a b',
    )
  })

  it('has placeholders for missing options, and for standard input', () => {
    assert.equal(
      publishCommand('E', 'roll', repeatOptions({ passphraseFile: '-' })),
      'psephos roll publish E roll --key REGISTRAR.key --passphrase-file FILE --home DIR',
    )
  })

  it('gives an offline command the genesis file of the home, and no peers', () => {
    assert.deepEqual(repeatOptions({ home: 'town', peer: ['a'] }).genesis, ['--genesis', 'town/genesis.json'])
  })

  it("completes the office's commands, but changes no prose and no quoted name", () => {
    const text = completeCommands(
      'give --home DIR\npsephos a "--home DIR" --home DIR',
      repeatOptions({ home: '$&' }),
    )
    assert.equal(text, `give --home DIR\npsephos a "--home DIR" --home '$&'`)
  })
})
