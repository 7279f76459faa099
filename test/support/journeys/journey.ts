/** Gives each command its journey. `commands.test.ts` compares these lists with the built program. */
import { strict as assert } from 'node:assert'
import { type Colleague, withColleagues } from './colleague.ts'
import type { TerminalUser } from './person.ts'

const list = (text: string): readonly string[] => text.split(/,\s+/)

/** The commands that each journey must run. It may run others, too. */
export const JOURNEYS: Readonly<Record<string, readonly string[]>> = {
  elections: list(`testnet, election draft, credentials generate, roll publish, election show, vote,
    credentials letters, mail, load prepare, load run, load crowd, credentials forget, election result,
    election declare, verify, export, audit, records`),
  voter: list(`credentials enrol, credentials collect, credentials check, receipt verify, receipt check,
    challenge check, compare, light sync, light watch, light events, light block, count, print`),
  paper: list(`roll check, roll sign, roll strike, roll unstrike, change closing, change list, change retract,
    change withdraw, change sign, election paper, election release, roll voted`),
  corrections:
    list(`election withdraw, change replace, change proxy, change add, change remove, change cancel,
    election copy, credentials copy, roll carry`),
  meeting: list(`meeting draft, meeting prepare, meeting word, meeting sign, meeting cancel, meeting open,
    meeting close, meeting end, meeting declare`),
  exchange: list('credentials tickets, credentials exchange, roll exchange'),
  'return-codes': list('roll return-key'),
  'log-in': list(`enrolment key, enrolment check, enrolment run, enrolment status, enrolment export,
    enrolment roll, enrolment forget`),
  operator:
    list(`setup, start, keys create, admit, status, top, doctor, pages check, pages export, backup, db check,
    db stat, db compact, restore, repair, confirm-clock, support`),
  members: list(`init, genesis create, genesis join, keys protect, keys unprotect, keys rotate, keys retire,
    governance propose parameter,
    governance propose join, governance propose leave, governance propose address, governance propose upgrade,
    governance approve, governance list, change successor`),
  disposal: list(`governance propose remove-file, election dispose, election hold, governance hold,
    governance propose lift-hold`),
  trustee:
    list(`trustee init, trustee month-keys, trustee backup, trustee restore, trustee run, trustee allow,
    trustee forget`),
  demo: list('demo, desk'),
}

/** These commands need no journey, because they ask nothing, show no progress, and end by themselves. */
export const PLAIN_COMMANDS: readonly string[] = list(`invite, genesis show, config check, config show,
  governance show, election list, election files, credentials template, change voters, meeting show, light show,
  light check, completion`)

/** Defines a test with a person at a new computer. It fails unless the person types the journey's commands. */
export function journey(
  name: string,
  title: string,
  steps: (person: TerminalUser, colleague: Colleague) => Promise<void>,
): void {
  it(title, function () {
    return withColleagues(this, async (person, colleague) => {
      await steps(person, colleague)
      const isRun = (command: string): boolean =>
        person.computer.history().some((line) => `${line} `.startsWith(`psephos ${command} `))
      assert.deepEqual(
        JOURNEYS[name]?.filter((command) => !isRun(command)),
        [],
      )
    })
  })
}
