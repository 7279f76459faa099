/** Loaded into a process with `--import`. The process dies before one of its next changes of files, whose number it gets as a message. A negative number means never. */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'

const CHANGES = ['rename', 'link', 'unlink', 'rm', 'rmdir', 'writeFile']
let left = Number.POSITIVE_INFINITY

for (const name of CHANGES) {
  const change = fs.promises[name]
  fs.promises[name] = (...parameters) => {
    if (left-- <= 0) process.kill(process.pid, 'SIGKILL')
    return change(...parameters)
  }
}
syncBuiltinESMExports()
process.on('message', (changes) => {
  left = changes < 0 ? Number.POSITIVE_INFINITY : changes
  process.send('heard')
})
process.channel.unref()
