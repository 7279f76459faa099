/**
 * The page for printing the letters with the voting codes, in batches or as single reprints. The letters are
 * generated on each request, so that no second copy of the codes is stored on the disk.
 */

import { countFrom, without } from '../../../../core/base/lists.ts'
import { isFailure } from '../../../office/base/error.ts'
import { LockedError } from '../../../office/base/files/encryption.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { LETTERS_IN_FILE_MAX } from '../../../office/base/limits.ts'
import { streamLetters } from '../../../office/documents/letters/letters.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { loadPeople } from '../../model/paper/people.ts'
import { hasNoPaper } from '../../model/paper/strike.ts'
import { holdsCodes } from '../../model/safekeeping/editions.ts'
import { areSeriesCodes, loadChangedRegister } from '../../model/spares.ts'
import { findTask, isToDo } from '../../model/tasks/index.ts'
import { hasDigits, withoutReturnKey } from '../../model/tasks/return-codes.ts'
import { FILE_GROUPS } from '../../store/file-groups.ts'
import { hasLetters } from '../../store/letters.ts'
import { electionPage, type FormOutcome, unknownElection } from '../elections/election-page.ts'
import { taskLink } from '../elections/task-parts.ts'
import { type SubmittedForm, withFields } from '../forms.ts'
import { details, linkButton, list, NEW_TAB, paragraph, quiet, stack, withLink } from '../frame/components.ts'
import { printable } from '../frame/downloads.ts'
import { button, electionForm, hidden } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { buttonLine, goToPage, linkLine, messageScreen, paragraphs } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, type FieldErrors, linkTo } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { describeObstacle, translateAll } from '../phrases.ts'
import { drawOutdatedList } from '../voters/outdated-list.ts'
import { lettersIfAny, loadLetters, textKey } from './ready.ts'
import { loadSettings, proposeSettings, settingsForm, takeSettings } from './settings.ts'
import { drawSample } from './text.ts'

export const lettersPage: DeskPage = electionPage({
  path: 'letters',
  show: drawLetters,
  actions: { propose: takeProposal, reprint, printed: markPrinted, undo: markPrinted },
  submit: saveSettings,
})

/**
 * Shows letters for printing. The parameter `batch` selects a batch, counted from 1. The parameter `letter`
 * selects a single letter, counted from 0, `spares` the letters of all spare codes, and `sample` a preview.
 */
export const lettersFilePage: DeskPage = electionPage({
  path: 'letters-file',
  show: async (request, election) => {
    const { query, work } = request
    const ready = await loadLetters(request, election, query.spares !== undefined)
    if (query.sample !== undefined) return drawSample(request.texts, ready)
    const [from, upTo] = findRange(query, ready.voters.length)
    if (!(from >= 0 && upTo <= ready.voters.length && from < upTo)) return unknownElection(request)

    const register = query.batch === undefined ? undefined : await loadChangedRegister(election)
    const isVoid = (code: string): boolean => register?.statusOfLetter(code).revoked !== undefined
    const key = ready.content.back && (await request.keyring.key('registrar'))
    try {
      return printable([...streamLetters(ready, { from, upTo, key }, work.reporter, isVoid)].join(''))
    } catch (error) {
      if (!isFailure(error, 'passphrase-missing')) throw error
      throw new LockedError(error.message, 'codes')
    }
  },
})

function findRange(
  { spares, letter, batch }: DeskPageRequest['query'],
  count: number,
): readonly [number, number] {
  if (spares !== undefined) return [0, count]
  if (letter !== undefined) return [Number(letter), Number(letter) + 1]
  return [(Number(batch) - 1) * LETTERS_IN_FILE_MAX, Math.min(Number(batch) * LETTERS_IN_FILE_MAX, count)]
}

async function drawLetters(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
  sent?: SubmittedForm,
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, progress, snapshot, folder } = election
  const t = texts.letters
  const task = findTask(snapshot, 'letters')
  const common = { title: texts.elections.tasks.letters, errors }
  if (task === undefined || task.obstacle !== undefined)
    return messageScreen(common, describeObstacle(texts, task) ?? t.ofOthers)
  if (progress.codesFrom && areSeriesCodes(election, progress.codesFrom) && !holdsCodes(election))
    return { ...common, body: linkLine('letters', progress.codesFrom, t.again) }
  if ((await FILE_GROUPS.codes.find(folder.path)).length === 0) return messageScreen(common, t.deleted)

  const stored = await loadSettings(election)
  const isReady = progress.letters !== undefined && hasLetters(folder)
  const preset = isReady && stored ? stored : await proposeSettings(request, election)
  const editing = settingsForm(request, election, { stored, preset }, errors, sent)
  const outdated = drawOutdatedList(texts, election)
  if (!isReady) return { ...common, body: [outdated, editing] }

  const ready = await lettersIfAny(request, election)
  const doubts = paragraphs(translateAll(texts, ready?.doubts ?? []))
  const lacksKey = withoutReturnKey(snapshot).length > 0
  const toKey = linkTo('return-key', uuid)

  return {
    ...common,
    notices: [
      {
        rank: 'act',
        when: lacksKey,
        content: paragraph(withLink(texts.digits.key.first, toKey, texts.elections.tasks['return-key'])),
      },
      { rank: 'act', when: outdated !== undefined || doubts.length > 0, content: [outdated, doubts] },
    ],
    body: [
      paragraph(t.story),
      hasDigits(snapshot) && paragraph(texts.digits.letters.bothSides),
      buttonLine('letter-text', uuid, t.text.title, 'secondary'),
      (await loadChangedRegister(election)) && paragraph(texts.spares.leftOut),
      (ready?.roll.spareLetters ?? 0) > 0 && [
        paragraph(texts.spares.printStory),
        linkParagraph(linkTo('letters-file', uuid, { spares: 1 }), texts.spares.print, NEW_TAB),
      ],
      drawBatches(request, election, ready?.voters.length ?? progress.voters?.voters ?? 0),
      task.state === 'done' &&
        !snapshot.files.lacksMailAddresses &&
        isToDo(snapshot, 'mail') &&
        paragraph(taskLink(texts, 'mail', uuid)),
      details(
        t.change,
        [paragraph(t.zone({ zone: formatOf(texts).zone(election.timeZone) })), editing],
        sent !== undefined,
      ),
      task.state === 'done' && linkLine('all-voters', uuid, t.again),
    ],
  }
}

function drawBatches({ texts }: DeskPageRequest, { uuid, progress }: DeskElection, count: number): Html {
  const t = texts.letters
  const batches = countFrom(1, Math.ceil(count / LETTERS_IN_FILE_MAX))
  const next = batches.find((batch) => !progress.printed.includes(batch))

  return list(
    batches.map((batch) => {
      const [before, upTo] = findRange({ batch: String(batch) }, count)
      const isPrinted = progress.printed.includes(batch)
      return stack([
        linkButton(
          linkTo('letters-file', uuid, { batch }),
          t.batch({ from: before + 1, upTo, isSingle: before + 1 === upTo }),
          batch === next ? 'primary' : 'secondary',
          NEW_TAB,
        ),
        electionForm('letters', uuid, [
          hidden('batch', String(batch)),
          isPrinted && quiet(t.isPrinted),
          isPrinted ? button(t.undo, 'undo', 'plain') : button(t.printed, 'printed', 'plain'),
        ]),
      ])
    }),
    'batches',
  )
}

/** Marks a batch of letters as printed, or removes the mark. After the last batch, only the e-mails keep the clerk here. */
async function markPrinted(
  request: DeskPageRequest,
  { uuid, voteId, folder }: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const batch = Number(form.text('batch'))
  await folder.progress.change((progress) => {
    const others = without(progress.printed, [batch])
    return { ...progress, printed: form.does === 'undo' ? others : [...others, batch] }
  })

  const files = (await loadElection(request, uuid))?.snapshot.files
  return files?.isPrinted && files.lacksMailAddresses ? goToPage('election', voteId) : undefined
}

/** Makes the first letters with the desk's proposal. If that lacks a place to vote, the clerk gets the form. */
async function takeProposal(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const { language, contact, page, paperPlace = '' } = await proposeSettings(request, election)
  if (election.progress.letters || !page || !(paperPlace || hasNoPaper(election))) return undefined
  return saveSettings(request, election, withFields(form, { language, contact, page, paperPlace }))
}

async function saveSettings(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const { uuid, folder } = election
  const isFirst = !hasLetters(folder)
  const errors = await takeSettings(request, election, form)
  if (errors) return drawLetters(request, election, errors, form)

  // A wording that exists before the first letters is that of an earlier election, and can name its dates.
  const { letters, letterTexts } = await folder.progress.read()
  const isCopied = isFirst && letters !== undefined && letterTexts?.[textKey(letters)] !== undefined
  return isCopied ? goToPage('letter-text', uuid, { copied: 1 }) : undefined
}

/** Opens one voter's letter. Without letters, leads to the page that says why. */
async function reprint(request: DeskPageRequest, election: DeskElection, form: SubmittedForm): FormOutcome {
  const { people = [] } = (await loadPeople(election)) ?? {}
  const person = people.find(({ credential }) => credential === form.text('voter'))
  const ready = await lettersIfAny(request, election)
  if (person === undefined || person.revoked !== undefined || ready === undefined) return undefined

  // The register and the letters have the same order, which tells namesakes apart.
  const isNamesake = ({ name }: { readonly name: string }): boolean => name === person.name
  const voter = ready.voters.filter(isNamesake)[people.filter(isNamesake).indexOf(person)]
  return voter && goToPage('letters-file', election.uuid, { letter: ready.voters.indexOf(voter) })
}
