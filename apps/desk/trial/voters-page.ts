/**
 * Serves the voters' page for drafts: `vote/`, and what it loads. Only the desk's own pages can show it in a
 * frame.
 */
import { pollIdIn } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import type { TrialFile } from '../../pages/index.ts'
import { ElectionFolder, electionsIn } from '../folder/election.ts'
import { languageOf } from '../languages.ts'
import { linkTo, type Page, type Visit } from '../page.ts'
import { TRIAL_CODE, trialElection } from './draft.ts'

/** The folder of the page, relative to the other pages of the desk. */
export const VOTERS_PAGE = 'vote/'

/** Like the real page's policy, it allows WebAssembly, which makes ballots faster. */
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

export const votersTrialPage: Page = {
  path: VOTERS_PAGE,
  show: async ({ texts }) => ({
    content: documentOf(texts, html`<noscript><p>${texts.trial.needsScript}</p></noscript>`, 'voters.js'),
    type: 'text/html; charset=utf-8',
    policy: POLICY,
  }),
}

/** The page links to the results, which a trial does not have. */
export const trialResultsPage: Page = {
  path: `${VOTERS_PAGE}results.html`,
  show: async ({ texts, query: { election } }) => {
    const { noResults, noResultsStory } = texts.trial
    const back = linkTo('./', election === undefined ? {} : { election })
    return {
      content: documentOf(
        texts,
        html`<main><h1>${noResults}</h1><p>${noResultsStory}</p><p><a class="button" href="${back}">${texts.back}</a></p></main>`,
      ),
      type: 'text/html; charset=utf-8',
      policy: POLICY,
    }
  },
}

function documentOf(texts: Texts, body: Html, script?: string): string {
  return html`<!DOCTYPE html>
<html${languageOf(texts)}>
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${texts.trial.mark}</title>
<link rel="icon" href="../icon.svg">
<link rel="stylesheet" href="../voters.css">
${script && html`<script type="module" src="../${script}"></script>`}
</head>
<body data-mark="${texts.trial.mark}">
${body}
</body>
</html>
`.text
}

/** The drafts that the page can show: one, or all of this desk. */
export const trialDraftsPage: Page = {
  path: `${VOTERS_PAGE}drafts.json`,
  show: async (visit) => {
    const { folder, query } = visit
    const uuids = query.election === undefined ? await electionsIn(folder) : [query.election]
    const all = await Promise.all(uuids.map((uuid) => readDraft(visit, uuid)))
    const { contact } = await folder.settings.read()
    const file: TrialFile = {
      elections: all.flat(),
      code: TRIAL_CODE,
      ...(contact !== '' && { office: { name: contact } }),
    }
    return { content: JSON.stringify(file), type: 'application/json' }
  },
}

async function readDraft({ folder, now, texts }: Visit, uuid: string): Promise<TrialFile['elections']> {
  const election = new ElectionFolder(folder, uuid)
  // What was published is no longer tried. The folder of a group comes from a poll that was.
  if (pollIdIn(uuid) !== undefined || !(await election.hasDraft())) return []
  if ((await election.journal.read()).isPublishing) return []
  return [trialElection(await election.draft.read(), now, texts)]
}

/** The frame beside the form of a draft. */
export function previewFrame(texts: Texts, uuid: string): Html {
  const t = texts.trial
  return html`<section class="preview" aria-labelledby="preview"><h2 id="preview">${t.preview}</h2>
<p class="quiet">${t.previewStory}</p>
<iframe title="${t.preview}" src="${VOTERS_PAGE}${linkTo('', { election: uuid })}" data-follows="draft"></iframe></section>`
}
