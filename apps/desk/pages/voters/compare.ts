/**
 * The page on which a second registrar compares a published roll with its own list of voters, stores the
 * register, and signs the roll.
 */

import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { equalBytes } from '../../../../core/base/index.ts'
import { exchangeIn } from '../../../../core/election/internal.ts'
import { moveDurably } from '../../../../node/file-system.ts'
import { isFailure, OfficeError } from '../../../office/error.ts'
import { replaceFile } from '../../../office/files.ts'
import { type Html, userText } from '../../../office/html.ts'
import type { Prompter } from '../../../office/prompter.ts'
import { PeopleDiffer } from '../../../office/voters/compare.ts'
import { mayFixRegister } from '../../../office/voters/fixed-registers.ts'
import { readRoll } from '../../../office/voters/roll.ts'
import type { ListOptions } from '../../../office/voters/roll-list.ts'
import { checkRoll, signRollFile } from '../../../office/voters/roll-signing.ts'
import type { DeskElection } from '../../model/situation.ts'
import { oldFilesOf } from '../../model/spares.ts'
import { foreignRolls, hasSignedForeign, mayMakeCodes, tasksOf } from '../../model/tasks/index.ts'
import { keepRegister, keptPath, keptRegister, noteComparedList } from '../../model/voters/kept-register.ts'
import { isPassphrase, signingOptions } from '../../store/keys.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  countedLines,
  facts,
  heading,
  link,
  linkButton,
  list,
  panel,
  paragraph,
} from '../frame/components.ts'
import { button, choices, electionFileForm, field, passphraseField } from '../frame/fields.ts'
import { codeOf } from '../frame/problem.ts'
import { sawOther, seenField } from '../frame/seen.ts'
import { workReport } from '../frame/working.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { cosignPapers } from '../series/rolls.ts'

export const comparePage: Page = electionPage({ path: 'compare', show: screenOf, submit })

/** Maximum number of names that the page shows for each kind of difference. */
const NAMES_SHOWN = 20

/**
 * Returns what this registrar can do: `sign` if it can sign the roll, `keep` if it can only store the
 * register of an already accepted roll, and otherwise undefined.
 */
export async function comparingOf(election: DeskElection): Promise<'sign' | 'keep' | undefined> {
  const { situation } = election
  const task = tasksOf(situation).find(({ id }) => id === 'compare')
  if (task?.state === 'todo') return 'sign'
  const record = situation.election?.record
  if (task === undefined || record?.roll === undefined || !mayFixRegister(record)) return undefined
  return (await keptRegister(election)) === undefined ? 'keep' : undefined
}

async function screenOf(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<Screen> {
  const { texts } = request
  const { uuid, situation, journal, papers } = election
  const t = texts.compare
  const rolls = foreignRolls(situation)
  const [roll] = rolls
  const comparing = await comparingOf(election)
  const common = { title: t.title, errors }
  const place = linkTo('compare', { election: uuid })
  if (roll === undefined || comparing === undefined) {
    const isSigned = roll?.signers.some((one) => equalBytes(one, situation.registrar!)) === true
    return {
      ...common,
      body: [
        workReport(request, place),
        panel(isSigned ? t.done : t.notNeeded),
        paragraph(linkButton(linkTo('election', { election: uuid }), texts.continue)),
      ],
    }
  }
  const voters = linkTo('voters', { election: uuid })
  if (journal.voters === undefined)
    return {
      ...common,
      body: [paragraph(t.listFirst), paragraph(linkButton(voters, texts.elections.tasks.voters))],
    }
  const publisher = rolls.map((one) => situation.nameOf(one.publisher)).join(' / ')
  const twoLists = panel(t.twoLists({ publisher }))
  const withdraws = panel(t.withdraws)
  const ownCodes = paragraph(link(linkTo('codes', { election: uuid }), t.ownCodes))
  return {
    ...common,
    body: [
      workReport(request, place),
      differencesHtml(request, place),
      paragraph(comparing === 'sign' ? t.story({ publisher, count: journal.voters.voters }) : t.keepStory),
      situation.files.roll !== undefined && comparing !== 'keep' && twoLists,
      hasSignedForeign(situation) && withdraws,
      election.custody,
      heading(t.limits),
      paragraph(t.limitsStory),
      list(t.limitsList),
      (election.isShownWhole || comparing === 'keep') &&
        electionFileForm('compare', uuid, [
          seenField(journal.voters),
          papers === undefined &&
            field({ name: 'roll', label: t.file, hint: t.fileHint, type: 'file' }, errors),
          field(
            {
              name: 'register',
              label: t.register,
              hint: papers ? texts.papers.fileHint : t.registerHint,
              type: 'file',
            },
            errors,
          ),
          papers === undefined && trustHtml(request, place),
          passphraseField(
            texts,
            'registrar',
            errors,
            comparing === 'sign' ? 'signed' : 'now',
            texts.final.list,
          ),
          actions(button(comparing === 'sign' ? t.sign : t.keep)),
        ]),
      mayMakeCodes(situation) && ownCodes,
    ],
  }
}

/**
 * Asks whether the clerk trusts the sender of a register. The question appears only if the last imported
 * register had no valid seal. A seal proves who made the register.
 */
function trustHtml({ texts: { compare: t }, work }: PageRequest, place: string): Html | undefined {
  if (codeOf(work.at(place)?.error) !== 'register-unproven') return undefined
  const options = [
    { value: 'yes', text: t.trust },
    { value: 'no', text: t.noTrust },
  ]
  return choices({ name: 'trust', legend: t.trustQuestion, options })
}

/** Shows the people whose entries differed when the two lists were last compared. */
function differencesHtml({ texts, work }: PageRequest, place: string): Html | undefined {
  const error = work.at(place)?.error
  if (!(error instanceof PeopleDiffer)) return undefined
  const { strangers, missing, reweighted } = error.differences
  const kinds = [
    [texts.compare.strangers, strangers],
    [texts.compare.missing, missing],
    [texts.voters.changed, reweighted],
  ] as const
  return facts(
    kinds.map(([kind, names]) => names.length > 0 && [kind, countedLines(names.map(userText), NAMES_SHOWN)]),
  )
}

async function submit(request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const { texts, folder: desk, network, work } = request
  const { uuid, journal } = election
  const place = linkTo('compare', { election: uuid })
  const comparing = await comparingOf(election)
  if (comparing === undefined || journal.voters === undefined) return { goTo: place }
  if (sawOther(form, journal.voters)) return screenOf(request, election, { '': texts.plans.outdated })
  const roll = await form.file('roll')
  if (roll === undefined && election.papers === undefined)
    return screenOf(request, election, { roll: texts.compare.noFile })
  const register = await form.file('register')
  if (register === undefined) return screenOf(request, election, { register: texts.compare.noRegister })
  const passphrase = form.exact('passphrase')
  if (!(await isPassphrase(desk, 'registrar', passphrase)))
    return screenOf(request, election, { passphrase: texts.errors['passphrase-wrong'] })
  const unproven = form.text('trust') === 'yes' ? 'trust' : 'refuse'
  await work.begin(
    place,
    async (prompter) => {
      if (election.papers !== undefined) return cosignPapers(request, election, register.bytes, prompter)
      const path = await compareAndKeep(request, election, roll!.bytes, register.bytes, unproven, prompter)
      const list = await exchangeList(election, path)
      const options = { ...signingOptions(request, 'registrar'), ...list, earlyReserve: 'refuse' as const }
      try {
        if (comparing === 'sign') await signRollFile(uuid, path, options, prompter)
      } finally {
        network!.forget(uuid)
      }
    },
    passphrase,
  )
  return { goTo: place }
}

/**
 * Returns the list of voters and the register if the draft is for an exchange. The signing step needs both
 * files to check that none of the voters is also in another group.
 */
async function exchangeList(
  { folder, journal, situation }: DeskElection,
  roll: string,
): Promise<ListOptions> {
  if (exchangeIn(situation.election!.record.draft.questions) === undefined) return {}
  const { file, options } = journal.voters!
  const { hash } = await readRoll(roll)
  return {
    ...options,
    voters: join(folder.path, file),
    register: [keptPath(folder, hash)],
    unproven: 'trust',
  }
}

/**
 * Compares the other registrar's roll and register with this desk's list of voters, and stores them only if
 * they match. Returns the path of the roll.
 */
async function compareAndKeep(
  request: PageRequest,
  election: DeskElection,
  rollBytes: Uint8Array,
  registerBytes: Uint8Array,
  unproven: 'trust' | 'refuse',
  prompter: Prompter,
): Promise<string> {
  const { uuid, folder, journal, situation } = election
  const { file, options } = journal.voters!
  const offeredRoll = join(folder.path, 'register-offered.json')
  const offeredRegister = join(folder.path, 'register-offered.csv')
  const path = join(folder.path, 'roll-of-others.json')
  try {
    await replaceFile(offeredRoll, rollBytes)
    await replaceFile(offeredRegister, registerBytes, 0o600)
    const list = { ...options, voters: join(folder.path, file), register: [offeredRegister], election: uuid }
    const checking = {
      ...request.network!.options,
      ...(await oldFilesOf(request, election)),
      ...list,
      unproven,
    }
    const { roll, standing, people, spares = [] } = await checkRoll(offeredRoll, checking, prompter)
    if (standing?.isPublished !== true)
      throw new OfficeError('roll-unknown', `this roll is not published for election ${uuid}`)
    // Never replace an exchange's register. Signing stores a second copy of the register next to the
    // registrar's key file, and that copy is never replaced.
    const isExchange = exchangeIn(situation.election!.record.draft.questions) !== undefined
    const replaces = unproven === 'refuse' && !standing.accepted && !isExchange
    await keepRegister(folder, roll.hash, [...people, ...spares], replaces)
    await noteComparedList(folder, roll.hash, journal.voters!, replaces)
    await moveDurably(offeredRoll, path)
    return path
  } catch (error) {
    // Change the error code, because the desk reports `register-invalid` as damage to one of its own files.
    if (isFailure(error, 'register-invalid')) throw new OfficeError('register-unfit', error.message, error)
    throw error
  } finally {
    for (const offered of [offeredRoll, offeredRegister]) await rm(offered, { force: true })
  }
}
