/** The process behind `BugTrials`. Its first message has the changed modules, and each other one is a `Trial`. */
import { on } from 'node:events'
import { replaceModules } from '../../mutate/hooks.ts'
import { type Modules, swapIn } from './modules.ts'
import type { Trial, TrialOutcome } from './types.ts'

process.on('disconnect', () => process.exit())
const messages = on(process, 'message')
const [modules] = (await messages.next()).value as [Modules]
replaceModules(modules)
const { SIMULATIONS } = await import('../simulations.ts')
const { tryEnableNativeHasher } = await import('../../../../node/system/process/native-hasher.ts')
await tryEnableNativeHasher()

async function findViolation({ simulation, profile, seeds }: Trial): Promise<TrialOutcome> {
  const { run } = SIMULATIONS.find(({ name }) => name === simulation)!
  for (let seed = seeds.from; seed < seeds.from + seeds.count; seed++) {
    const { violation } = await run({ seed, profile })
    if (violation !== undefined) return { seed, checker: violation.checker, detail: violation.detail }
  }
  return { detail: `no violation in ${seeds.count} seeds from ${seeds.from}` }
}

for await (const [trial] of messages as AsyncIterable<[Trial]>) {
  const undo = trial.swapped && (await swapIn(trial.swapped))
  const outcome = await findViolation(trial)
  undo?.()
  process.send!(outcome)
}
