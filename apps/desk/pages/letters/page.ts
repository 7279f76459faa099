/**
 * The page for printing the letters with the voting codes, in batches or as single reprints. The letters are
 * generated on each request, so that no second copy of the codes is stored on the disk.
 */

import { join } from 'node:path'
import { pathExists } from '../../../../node/home/index.ts'
import { textOf as messageText } from '../../../office/diagnostics/message.ts'
import { isFailure } from '../../../office/error.ts'
import { LockedError } from '../../../office/files/encryption.ts'
import { type Html, userText } from '../../../office/format/html.ts'
import { LETTERS_IN_FILE_MAX } from '../../../office/limits.ts'
import { streamLetters } from '../../../office/output/letters/letters.ts'
import { OWN_COLUMNS } from '../../../office/reading/voters/addresses/address-warnings.ts'
import { nameKey } from '../../../office/reading/voters/names.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { holdsCodes } from '../../model/safekeeping/editions.ts'
import { areSeriesCodes, changedRegisterOf } from '../../model/spares.ts'
import { findTask } from '../../model/tasks/index.ts'
import { hasDigits, withoutReturnKey } from '../../model/tasks/return-codes.ts'
import { FILE_GROUPS } from '../../store/file-groups.ts'
import { electionPage, type FormOutcome, unknownElection } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  details,
  heading,
  link,
  linkButton,
  list,
  NEW_TAB,
  paragraph,
  quiet,
  stack,
  withDetail,
  withLink,
} from '../frame/components.ts'
import { printable } from '../frame/downloads.ts'
import { button, electionForm, hidden } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { outdatedListHtml } from '../voters/outdated-list.ts'
import { foundHtml, searchFields } from '../voters/search.ts'
import { ELECTION_FILE, lettersIfAny, lettersIn, textKey } from './ready.ts'
import { loadSettings, proposeSettings, settingsForm, takeSettings } from './settings.ts'
import { sampleOf } from './text.ts'

export const lettersPage: DeskPage = electionPage({
  path: 'letters',
  show: screenOf,
  actions: { find, printed: markPrinted, undo: markPrinted },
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
    const ready = await lettersIn(request, election, query.spares !== undefined)
    if (query.sample !== undefined) return sampleOf(request.texts, ready)
    const [from, upTo] = rangeOf(query, ready.voters.length)
    if (!(from >= 0 && upTo <= ready.voters.length && from < upTo)) return unknownElection(request)
    const register = query.batch === undefined ? undefined : await changedRegisterOf(election)
    const isVoid = (code: string): boolean => register?.statusOfLetter(code).revoked !== undefined
    const key = ready.content.back && (await request.keyring.key('registrar'))
    try {
      return printable([...streamLetters(ready, { from, upTo, key }, work.reporter, isVoid)].join(''))
    } catch (error) {
      if (!isFailure(error, 'passphrase-missing')) throw error
      throw new LockedError(error.message)
    }
  },
})

function rangeOf(
  { spares, letter, batch }: DeskPageRequest['query'],
  count: number,
): readonly [number, number] {
  if (spares !== undefined) return [0, count]
  if (letter !== undefined) return [Number(letter), Number(letter) + 1]
  return [(Number(batch) - 1) * LETTERS_IN_FILE_MAX, Math.min(Number(batch) * LETTERS_IN_FILE_MAX, count)]
}

async function screenOf(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
  more: { readonly sent?: SubmittedForm; readonly found?: Html } = {},
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, progress, snapshot, folder } = election
  const t = texts.letters
  const task = findTask(snapshot, 'letters')
  const common = { title: texts.elections.tasks.letters, errors }
  if (task === undefined || task.obstacle !== undefined)
    return {
      ...common,
      body: paragraph(task?.obstacle === undefined ? t.ofOthers : texts.elections.obstacles[task.obstacle]),
    }
  if (progress.codesFrom && areSeriesCodes(election, progress.codesFrom) && !(await holdsCodes(election)))
    return { ...common, body: paragraph(link(linkTo('letters', { election: progress.codesFrom }), t.again)) }
  if ((await FILE_GROUPS.codes.find(folder.path)).length === 0)
    return { ...common, body: paragraph(t.deleted) }
  const stored = await loadSettings(election)
  const isReady = progress.letters !== undefined && (await pathExists(join(folder.path, ELECTION_FILE)))
  const preset = isReady && stored ? stored : await proposeSettings(request, election)
  const editing = settingsForm(request, election, { stored, preset }, errors, more.sent)
  const outdated = outdatedListHtml(texts, election)
  if (!isReady) return { ...common, body: [outdated, paragraph(t.settings), editing] }
  const ready = await lettersIfAny(request, election)
  const doubts = ready?.doubts.map((doubt) => paragraph(messageText(doubt, texts.tag))) ?? []
  const lacksKey = withoutReturnKey(snapshot).length > 0
  const toKey = linkTo('return-key', { election: uuid })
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
      paragraph(t.zone({ zone: formatOf(texts).zone(election.timeZone) })),
      paragraph(linkButton(linkTo('letter-text', { election: uuid }), t.text.title, 'secondary')),
      (await changedRegisterOf(election)) && paragraph(texts.spares.leftOut),
      batches(request, election, ready?.voters.length ?? progress.voters?.voters ?? 0),
      (ready?.roll.spareLetters ?? 0) > 0 && [
        paragraph(texts.spares.printStory),
        paragraph(link(linkTo('letters-file', { election: uuid, spares: 1 }), texts.spares.print, NEW_TAB)),
      ],
      task.state === 'done' &&
        findTask(snapshot, 'mail')?.state === 'todo' &&
        paragraph(link(linkTo('mail', { election: uuid }), texts.elections.tasks.mail)),
      heading(t.again),
      paragraph(t.againStory),
      hasDigits(snapshot) && paragraph(texts.digits.letters.lost),
      electionForm('letters', uuid, searchFields(texts, errors)),
      more.found,
      details(t.change, editing, more.sent !== undefined),
    ],
  }
}

function batches({ texts }: DeskPageRequest, { uuid, progress }: DeskElection, count: number): Html {
  const t = texts.letters
  const all = Array.from({ length: Math.ceil(count / LETTERS_IN_FILE_MAX) }, (_, i) => i + 1)
  const next = all.find((batch) => !progress.printed.includes(batch))
  return list(
    all.map((batch) => {
      const [before, upTo] = rangeOf({ batch: String(batch) }, count)
      const isPrinted = progress.printed.includes(batch)
      return stack([
        linkButton(
          linkTo('letters-file', { election: uuid, batch }),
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

/** Marks a batch of letters as printed, or removes the mark. */
async function markPrinted(
  _visit: DeskPageRequest,
  { folder }: DeskElection,
  form: SubmittedForm,
): Promise<undefined> {
  const batch = Number(form.text('batch'))
  await folder.progress.change((progress) => {
    const others = progress.printed.filter((one) => one !== batch)
    return { ...progress, printed: form.text('does') === 'undo' ? others : [...others, batch] }
  })
}

async function saveSettings(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const { uuid, folder } = election
  const isFirst = !(await pathExists(join(folder.path, ELECTION_FILE)))
  const errors = await takeSettings(request, election, form)
  if (errors) return screenOf(request, election, errors, { sent: form })

  // A wording that exists before the first letters is that of an earlier election, and can name its dates.
  const { letters, letterTexts } = await folder.progress.read()
  const isCopied = isFirst && letters !== undefined && letterTexts?.[textKey(letters)] !== undefined
  return isCopied ? { goTo: linkTo('letter-text', { election: uuid, copied: 1 }) } : undefined
}

/** Finds voters' letters by searching for part of a name. */
async function find(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const { voting, spares } = request.texts
  if (nameKey(form.text('name')) === '') return screenOf(request, election, { name: voting.noName })
  const { voters } = await lettersIn(request, election)
  const register = await changedRegisterOf(election)
  const found = foundHtml(request.texts, voters, form.text('name'), (voter) => {
    const about = Object.entries(voter.columns ?? {}).flatMap(([column, cell]) =>
      OWN_COLUMNS.includes(column) || cell === '' ? [] : [cell],
    )
    const { revoked, letter: number } = register?.statusOfLetter(voter.credential) ?? {}
    if (revoked === 'removed') about.unshift(spares.removed)
    else if (number !== undefined) about.unshift(spares.validSpare({ number }))
    const address = linkTo('letters-file', { election: election.uuid, letter: voters.indexOf(voter) })
    const name = revoked
      ? spares.notAgain({ name: voter.name })
      : link(address, userText(voter.name), NEW_TAB)
    return withDetail(name, about.slice(0, 3).join(', '))
  })
  return screenOf(request, election, {}, { found })
}
