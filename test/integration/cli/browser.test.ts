import { strict as assert } from 'node:assert'
import { desktopOpener } from '../../../apps/cli/browser.ts'

describe('a command with --open', () => {
  it('opens the browser if there is a desktop, and not on a server or over SSH', () => {
    assert.equal(desktopOpener('linux', { DISPLAY: ':0' }), 'xdg-open')
    assert.equal(desktopOpener('linux', { WAYLAND_DISPLAY: 'wayland-0' }), 'xdg-open')
    assert.equal(desktopOpener('darwin', {}), 'open')
    assert.equal(desktopOpener('win32', {}), 'explorer.exe')
    assert.equal(desktopOpener('linux', {}), undefined)
    assert.equal(desktopOpener('linux', { DISPLAY: '' }), undefined)
    assert.equal(
      desktopOpener('linux', { DISPLAY: 'localhost:10', SSH_CONNECTION: '::1 5 ::1 22' }),
      undefined,
    )
    assert.equal(desktopOpener('darwin', { SSH_CONNECTION: '::1 5 ::1 22' }), undefined)
  })
})
