/** Implements `psephos enrolment export`, `roll` and `forget`. */

import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { listText } from '../../../core/base/text.ts'
import { exportEvidence, forgetEntries } from '../../enrolment/entries/records.ts'
import { makeRolls } from '../../enrolment/rolls/letters.ts'
import type { MadeRolls, MakeRollOptions } from '../../enrolment/rolls/roll.ts'
import { readSettings } from '../../enrolment/settings.ts'
import { table } from '../../office/base/format/text.ts'
import { publishCommand } from '../advice.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, type OutputPassage } from '../layout/layout.ts'
import { sayDeclined } from '../prompter.ts'
import { confirmListInUse, type VoterListOption } from '../voters.ts'

export async function runExport(
  { config, out }: { readonly config: string; readonly out: string },
  context: CommandContext,
): Promise<void> {
  const entries = await exportEvidence(await readSettings(config), out)
  const { count, stress } = context
  context.say(
    `${out} has ${count(entries, 'entry', 'entries')}. ${stress('Confidential')}: it says who has enrolled. ` +
      'Send it to the other registrars, encrypted.',
  )
  context.end({ entries, out })
}

export async function runRoll(
  files: readonly string[],
  options: Omit<MakeRollOptions, 'list'> & VoterListOption,
  context: CommandContext,
): Promise<void> {
  // Read the list as the enrolment servers have read it.
  const list = await confirmListInUse({ ...options, isByWords: options.mapping === undefined }, context)
  const made = await makeRolls(files, { ...options, list: list! }, context)

  const { enrolled, eligible, desks: registrars, electionName, faults, missing, byLetter, papers } = made
  context.say(
    `${enrolled} of ${eligible} voters have enrolled for "${electionName}". ` +
      `Enrolment servers: ${listText(registrars)}.`,
    byLetter !== 0 && `${context.count(byLetter, 'other has', 'others have')} a letter.`,
    ...faults.map(({ desk: registrar, detail, people }) => {
      const who = people.length === 0 ? '' : `: ${people.join(', ')}`
      const prefix = registrar === undefined ? '' : `${registrar}'s server: `
      return `! ${prefix}${detail}${who}`
    }),
    ...(papers ? papersText(made, papers, context) : rollsText(made, context)),
    missing !== undefined && missingText(missing, made, context),
    papers
      ? shell`  psephos roll publish ${made.election} ${papers.registers} --voters ${options.voters!} ` +
          shell`--missing omit ${context.given.registrar}`
      : atTerminal(...publishingText(made, context)),
  )
  context.end(made)
}

function papersText(
  { rolls }: MadeRolls,
  { names, registers }: NonNullable<MadeRolls['papers']>,
  { stress }: CommandContext,
): readonly OutputPassage[] {
  return [
    table([['ballot paper', 'voters'], ...names.map((name, i) => [name, rolls[i + 1]!.voters])]),
    `  ${registers}  ${stress('confidential')}: all rolls and registers. One registrar publishes, the others sign their own`,
  ]
}

function missingText(
  missing: string,
  { election, isExchange, papers }: MadeRolls,
  context: CommandContext,
): string {
  const letters = isExchange
    ? shell`psephos credentials tickets show.json --voters ${missing} --out LETTERS`
    : shell`psephos credentials generate --voters ${missing} --election ${election} --spares 0 --out LETTERS`
  const file = `  ${missing}  ${context.stress('confidential')}: who is on no roll. `
  if (papers?.hasChoice) return file
  return context.isForPerson || papers
    ? `${file}If they get letters, make those from this file before you publish ` +
        `(credentials ${isExchange ? 'tickets' : 'generate'}), and repeat this command with --letters.`
    : `${file}To send them letters, do this before you publish, and repeat the command with --letters LETTERS:` +
        `\n    ${letters}`
}

function rollsText(
  { rolls, empty, isExchange }: MadeRolls,
  context: CommandContext,
): readonly OutputPassage[] {
  const { count, stress } = context
  return compact([
    !isExchange && 'There is no exchange, so whoever has the register can see who voted.',
    ...rolls.flatMap(({ election, voters, roll, register, isReserve }) => {
      const condition = isReserve ? 'only if the first exchange is abandoned, ' : ''
      const file = `  ${roll}  public: ${count(voters, 'voter')}; publish it ${condition}`
      return [
        file +
          (context.isForPerson
            ? `for ${election}`
            : `with\n    ${publishCommand(election, roll, context.given)}`),
        `  ${register}  ${stress('confidential')}: who has which entry of the roll; psephos roll strike needs it`,
      ]
    }),
    ...empty.map((uuid) => `  Nobody has a ticket for exchange ${uuid}, so it is not held.`),
  ])
}

function publishingText({ rolls }: MadeRolls, { given }: CommandContext): readonly string[] {
  const [first, ...others] = rolls.filter(({ isReserve }) => !isReserve)
  if (first === undefined) return []
  return [
    others.length === 0 ? 'Publish the roll:' : 'Publish each roll like this one:',
    `  ${publishCommand(first.election, first.roll, given)}`,
  ]
}

export async function runForget(
  { config }: { readonly config: string },
  context: CommandContext,
): Promise<void> {
  const settings = await readSettings(config)
  const done = await forgetEntries(settings, context)
  if (done) context.say(`\nThe entries in ${settings.data} were deleted.`)
  else sayDeclined(context, 'Nothing was deleted.', 'To delete the entries')
  context.end({ done })
}
