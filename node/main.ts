/**
 * The entry point of the validator, to which `psephos start` hands over (`launch/launch.ts`). This file stays
 * small, so that it handles signals and enables the compile cache before the rest is loaded.
 */
import { enableCompileCache } from './system/process/compile-cache.ts'
import { flushOutput, listenForStop, onHangUp } from './system/process/own-process.ts'
import { ignoreUserSignals } from './system/process/user-signals.ts'

ignoreUserSignals()
const stop = listenForStop()
// Until the validator reads its settings, there is nothing to reload.
const hangUps = new EventTarget()
onHangUp(() => hangUps.dispatchEvent(new Event('reload')))
enableCompileCache()

const { runValidator } = await import('./run-validator.ts')
const exitCode = await runValidator({ stop, onHangUp: (act) => hangUps.addEventListener('reload', act) })
await flushOutput()
process.exit(exitCode)
