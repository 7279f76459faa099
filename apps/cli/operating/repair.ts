/**
 * `psephos repair --home DIR`: shows what is damaged or missing in a node's home directory, and how it can be
 * repaired. Makes the repair if the operator agrees.
 */
import { systemClock } from '../../../node/clock.ts'
import { openHome } from '../../../node/home/home.ts'
import { findingsText } from '../../../node/repair/findings.ts'
import { stepText } from '../../../node/repair/plan.ts'
import { openRepair, type Repair } from '../../../node/repair/repair.ts'
import { OfficeError, usageError } from '../../office/error.ts'
import { indent } from '../../office/text.ts'
import type { Context } from '../context.ts'
import { heightsTo } from './db.ts'
import { requireOwner } from './owner.ts'

export interface RepairOptions {
  readonly home: string
  readonly alone?: boolean
  readonly fetch?: boolean
  readonly first?: boolean
  readonly signedUpTo?: number
  readonly thorough?: boolean
}

/** Prints the findings. Repairs the home if `--yes` is given or the person at the terminal agrees. */
export async function runRepair(options: RepairOptions, context: Context): Promise<void> {
  if (options.alone === true && options.signedUpTo !== undefined)
    throw usageError(
      'give --alone or --signed-up-to, not both: ' +
        '--alone says that nothing was signed above the database, --signed-up-to says that something was',
    )
  if (options.first === true && (options.alone === true || options.signedUpTo !== undefined))
    throw usageError(
      'give --first without --alone and without --signed-up-to: ' +
        'with --first, the other validators say what was signed',
    )
  await requireOwner(options.home)
  const home = await openHome(options.home, context.passphrase(`the keys in ${options.home}`))
  const repair = await openRepair({
    home,
    isAlone: options.alone === true,
    canFetch: options.fetch === true,
    isFirst: options.first === true,
    signedUpTo: options.signedUpTo,
    now: systemClock.now(),
    ...(options.thorough === true ? { thorough: { onHeight: heightsTo(context) } } : {}),
  })
  try {
    const { plan, findings } = repair
    context.say(`Found in ${options.home}:\n${indent(findingsText(findings).join('\n'))}`)
    if (!plan.ok) throw new OfficeError(plan.code, plan.detail)
    const steps = plan.steps.map(stepText)
    const report = { ok: true, found: statesOf(findings), details: findingsText(findings), steps }
    if (steps.length === 0) {
      context.say('\nNothing has to be repaired.')
      return context.end({ ...report, done: false, setAside: [] })
    }
    const what =
      `\nTo be done:\n${indent(steps.join('\n'))}\n` +
      'Replaced files are kept beside the new ones, under another name.'
    if (!(await context.agrees(what))) {
      context.say('\nNothing was changed. To repair this, repeat the command with --yes')
      return context.end({ ...report, done: false, setAside: [] })
    }
    const setAside = await repair.carryOut()
    const kept = `Kept, until you no longer need it:\n${indent(setAside.join('\n'))}`
    const keptNote = setAside.length === 0 ? '' : ` ${kept}`
    context.say(`\nDone.${keptNote}`)
    context.end({ ...report, done: true, setAside })
  } finally {
    await repair.close()
  }
}

/** Returns the state of each part of the home for `--json`: sound, missing, damaged or full. */
function statesOf({ isRestored: _, ...findings }: Repair['findings']): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(findings).map(([name, { is }]) => [name, is]))
}
