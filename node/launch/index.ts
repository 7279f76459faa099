/** Exports what an app needs to start the validator's program. */

export { forkValidator, launchValidator } from './launch.ts'
export { listReadyLines, type RunningValidator, type StartValidator, toReadyJson } from './request.ts'
