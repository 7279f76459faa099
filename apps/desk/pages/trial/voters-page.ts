/**
 * Serves the trial version of the voters' page (`vote/`) and the data that it loads. Only the desk's own
 * pages may embed it in a frame.
 */

import { flatMapAsync } from '../../../../core/base/lists.ts'
import { findFile } from '../../../../core/election/files/pieces.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { TRIAL_CODE } from '../../../office/mail/compose.ts'
import type { TrialFile } from '../../../pages/trial/file.ts'
import { drawBarePage, HTML_TYPE } from '../../bare-page.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import { isGroupFolder } from '../../store/groups.ts'
import { documentDownload, loadDraftAppearance } from '../appearance/shown.ts'
import { heading, paragraph, section, tagged } from '../frame/components.ts'
import { goToPage } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DownloadResponse, linkTo } from '../page.ts'
import { buttonParagraph } from '../parts.ts'
import { trialElection } from './draft.ts'

/** The folder of the page, relative to the other pages of the desk. */
export const VOTERS_PAGE = 'vote/'

/**
 * The content security policy. Like that of the real voters' page, it allows WebAssembly, which speeds up
 * encryption.
 */
const POLICY = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'self'",
  "require-trusted-types-for 'script'",
  "trusted-types 'none'",
].join('; ')

export const votersTrialPage: DeskPage = {
  path: VOTERS_PAGE,
  show: async ({ texts }) =>
    drawTrialPage(texts, tagged('noscript', paragraph(texts.trial.needsScript)), 'voters.js'),
}

/** A placeholder for the results page. The voters' page links to it, but a trial has no results. */
export const trialResultsPage: DeskPage = {
  path: `${VOTERS_PAGE}results.html`,
  show: async ({ texts, query: { election } }) => {
    const { noResults, noResultsStory } = texts.trial
    const back = buttonParagraph(linkTo('./', election), texts.back)
    return drawTrialPage(texts, tagged('main', [tagged('h1', noResults), paragraph(noResultsStory), back]))
  },
}

function drawTrialPage(texts: Texts, body: Html, script?: string): DownloadResponse {
  const program = script && html`<script type="module" src="../${script}"></script>`
  const head = html`<meta name="color-scheme" content="light dark">
<link rel="icon" href="../icon.svg">
<link rel="stylesheet" href="../voters.css">
${program}`
  const { mark } = texts.trial
  const content = drawBarePage(texts, mark, html`<body data-mark="${mark}">${body}</body>`, head)
  return { content, type: HTML_TYPE, policy: POLICY }
}

/** Serves the requested draft, or all drafts of this desk, to the voters' page. */
export const trialDraftsPage: DeskPage = {
  path: `${VOTERS_PAGE}drafts.json`,
  show: async (request) => {
    const { folder, query } = request
    const uuids = query.election === undefined ? await electionsIn(folder) : [query.election]
    const elections = await flatMapAsync(uuids, (uuid) => readDraft(request, uuid))
    const { contact } = await folder.settings.read()
    const file: TrialFile = {
      elections,
      code: TRIAL_CODE,
      ...(contact && { office: { name: contact } }),
    }
    return { content: JSON.stringify(file), type: 'application/json' }
  },
}

async function readDraft(
  { folder, now, texts }: DeskPageRequest,
  uuid: string,
): Promise<TrialFile['elections']> {
  const election = new ElectionFolder(folder, uuid)
  // Published drafts have no trial run. Neither do the groups of a poll, because their folders are only
  // created when the poll is published.
  if (isGroupFolder(election) || !election.hasDraft || (await election.progress.read()).isPublishing)
    return []

  const draft = await election.draft.read()
  const trial = trialElection(draft, now, texts)
  const { appearance } = await loadDraftAppearance(election, draft)
  // The trial leaves out a question that it cannot read. The pictures would then stand at other answers.
  return [appearance && trial.questions.length === draft.questions.length ? { ...trial, appearance } : trial]
}

/** Serve the files of a draft as the network will. */
export const trialFilePages: readonly DeskPage[] = (['logo', 'booklet', 'document'] as const).map((kind) => ({
  path: `${VOTERS_PAGE}${kind}`,
  show: async ({ folder, query }) => {
    const election = new ElectionFolder(folder, query.election ?? '')
    const question = Number(query.question)
    const { appearance = {}, files } = await loadDraftAppearance(election, await election.draft.read())
    const { organiser, booklet, questions } = appearance
    const references = { logo: organiser?.logo, booklet, document: questions?.[question]?.document?.file }
    const content = findFile(files, references[kind])
    if (content === undefined) return goToPage('draft', election.uuid)
    return kind === 'document'
      ? documentDownload(content, question)
      : { content, type: 'application/octet-stream' }
  },
}))

/** Draws the preview beside the form of a draft. */
export function previewFrame(texts: Texts, uuid: string): Html {
  const t = texts.trial
  const address = linkTo(VOTERS_PAGE, uuid)
  return section({ class: 'preview', 'aria-labelledby': 'preview' }, [
    heading(t.preview, { id: 'preview' }),
    html`<iframe title="${t.preview}" src="${address}" data-previews></iframe>`,
  ])
}
