/**
 * Defines the style sheet of drawings. Reports embed it, and the build adds it to the styles of the desk and
 * the observers' page. Each of them defines the colours that it uses. No meaning depends on a colour alone.
 */

const ONLY_FOR_SCREEN_READERS =
  'position: absolute; inline-size: 1px; block-size: 1px; overflow: hidden; clip-path: inset(50%)'

const TEXT = `
.decision { margin-block-end: 2.5em }
.decision:not(:has(figure, tr:nth-child(7))) { break-inside: avoid }
.decision p { margin-block: 0 .5em; overflow-wrap: anywhere }
.headline { margin-block: .6em .8em; padding-inline-start: .7em; border-inline-start: .3em solid var(--accent);
  font-size: 1.2em; line-height: 1.3; break-inside: avoid; break-after: avoid }
.headline p { margin-block: .25em }
.headline:lang(ja) { word-break: auto-phrase }
.small-print { margin-block-start: 1em; font-size: .85em; color: var(--quiet) }
.small-print p { margin-block-end: .2em }
.outcome { display: inline-block; padding-inline: .45em; border: 1px dashed; border-radius: .3em;
  font-size: .78em; font-weight: 400 }
.is-winner .outcome { border-style: solid; color: var(--accent); font-weight: 600 }
`

const TABLES = `
.votes { margin-block: .8em .6em }
.votes caption { ${ONLY_FOR_SCREEN_READERS} }
.votes tr { break-inside: avoid }
.votes :is(th, td) { padding-block: .45em; padding-inline: 0 }
.votes thead th { font-size: .85em; vertical-align: bottom }
.votes tbody th { inline-size: 100%; min-inline-size: 8em; max-inline-size: none; overflow-wrap: anywhere }
.votes .number { padding-inline-start: .9rem; white-space: nowrap }
.votes thead .number { white-space: normal; word-break: keep-all }
.votes :is(.is-winner, .is-list) th { font-weight: 600 }
.votes .is-candidate th { padding-inline-start: 1.2em }
.votes :is(.is-blank, .is-invalid) { color: var(--quiet) }
.scrolled { overflow-x: auto; margin-block: 1em }
.scrolled table { margin: 0; font-size: .85em }
.scrolled caption { max-inline-size: calc(100vw - 2.5rem) }
.scrolled :is(th, td) { padding-inline: 0 .8em; overflow-wrap: break-word; max-inline-size: 12em;
  white-space: normal; word-break: keep-all }
.scrolled tr > :last-child { padding-inline-end: 0 }
.scrolled .long { min-inline-size: 7em; overflow-wrap: anywhere }
@media print { .scrolled { overflow: visible } }
`

/**
 * In a narrow window, a row's numbers move below its bar, each with its column's heading. The second
 * `content` hides that copy from screen readers.
 */
const NARROW = `
@media screen and (max-width: 44em) {
  .votes, .votes tbody { display: block }
  .votes thead { ${ONLY_FOR_SCREEN_READERS} }
  .votes tbody tr { display: flex; flex-wrap: wrap; gap: 0 1em; padding-block: .55em;
    border-block-end: 1px solid var(--line) }
  .votes tbody tr :is(th, td.number) { padding: 0; border: 0; white-space: normal }
  .votes tbody .is-candidate { padding-inline-start: 1.2em }
  .votes td:empty { position: absolute }
  .votes td:not(:empty)::before { content: attr(data-column); content: attr(data-column) / "";
    margin-inline-end: .4em; font-size: .8em; color: var(--quiet) }
}
`

const PICTURES = `
.decision figure { margin: 1.2em 0 }
.decision figcaption { margin-block-end: .5em; font-weight: 600; break-after: avoid }
.decision svg { display: block; inline-size: 100%; block-size: 1.1em; overflow: visible; direction: ltr }
.decision line { stroke: var(--ink); stroke-width: 2 }
.decision .halo { stroke: var(--paper); stroke-width: 4 }
.bar { color: var(--border) }
.is-winner .bar { color: var(--accent) }
[dir=rtl] .bar { transform: scaleX(-1) }
.bar .track { fill: var(--line); fill-opacity: .3 }
.bar .filled { fill: currentColor }
.bar .gained { fill: var(--paper); fill-opacity: .22; stroke: currentColor }
.line-key { padding-inline-start: .5em; border-inline-start: 2px solid; font-size: .85em; line-height: 1.3;
  break-before: avoid }
.seats { display: flex; flex-wrap: wrap; gap: .8em 1.6em; margin-block: 1.2em; font-size: .85em }
.seats > div { max-inline-size: min(100%, 26.1em); overflow-wrap: anywhere; break-inside: avoid }
.dots { display: flex; flex-wrap: wrap; gap: .2em; margin-block-end: .2em }
.dots span { inline-size: 1.1em; block-size: 1.1em; border: 1px solid; border-radius: 50% }
.is-won .dots span { border: .55em solid var(--accent); background: var(--accent); print-color-adjust: exact }
.is-undecided .dots span { border: 2px dashed }
.rounds { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 17em), 1fr)); gap: 1em 2em;
  font-size: .9em }
.rounds > div:not(:has(> :nth-child(12))), .runner { break-inside: avoid }
.round { border-block-end: 1px solid var(--line); font-weight: 600; break-after: avoid }
.runner { display: grid; grid-template-columns: minmax(0, 1fr) auto; column-gap: 1em; margin-block-end: .5em;
  overflow-wrap: anywhere }
.runner :is(svg, small) { grid-column: 1 / -1 }
.decision .grades { block-size: 1.6em }
.grades rect { fill: var(--accent); stroke: var(--paper) }
.grades text { fill: var(--ink); font-size: .85em; text-anchor: middle }
@media (forced-colors: active) {
  .decision, .chart { --ink: CanvasText; --accent: CanvasText; --border: GrayText; --paper: Canvas }
}
`

/** The table of a vote. A final outcome has a solid badge and bar, a provisional one has outlines. */
const OVERVIEW = `
.overview { table-layout: fixed; margin-block: .6em 1.2em; line-height: 1.3 }
.overview caption { ${ONLY_FOR_SCREEN_READERS} }
.overview tr { break-inside: avoid }
.overview tr > :is(th, td) { padding-block: .8em; padding-inline: 0 1em; overflow-wrap: anywhere }
.overview tr > :last-child { padding-inline-end: 0 }
.overview thead tr > th { padding-block: .3em; border-block-end: 2px solid var(--ink);
  font-size: max(.75em, .75rem); color: var(--quiet); vertical-align: bottom }
.overview thead th:first-child { inline-size: 27% }
.overview:not(.has-checks) thead th:last-child { inline-size: 44% }
.overview .title { font-weight: 700 }
.overview .minor { font-size: max(.74em, .75rem); font-weight: 400; color: var(--quiet) }
.overview :is(.asked, .caveat) { inline-size: 100%; font-size: .8em }
.overview .caveat { margin-block-start: .2em }
.call strong { margin-inline-end: .2em; font-size: 1.15em; line-height: 1.2 }
.call strong + strong { display: block }
.is-open .call strong { font-size: 1em; font-weight: 400 }
.call .badge { display: inline-block; padding: .1em .45em; border: 1px dashed; border-radius: .2em;
  font-size: max(.7em, .75rem); font-weight: 600; vertical-align: .2em }
.is-final .badge { border: 1px solid var(--accent); color: var(--paper); background: var(--accent);
  print-color-adjust: exact }
.chart { display: grid; grid-template-columns: 38% minmax(15%, 1fr) auto auto; gap: .15em .5em;
  align-items: center; font-size: .85em; font-variant-numeric: tabular-nums }
.chart > div { display: contents }
.chart b { font-weight: inherit; text-align: end }
.overview .chart .minor { min-inline-size: 3.3em; font-size: max(.9em, .75rem); text-align: end }
.chart svg { inline-size: 100%; block-size: 1.3em; overflow: visible; direction: ltr }
.chart line { stroke: var(--ink); stroke-width: 1.5 }
.chart .halo { stroke: var(--paper); stroke-width: 3.5 }
.chart .filled { fill-opacity: .6 }
.is-ahead { font-weight: 700 }
.is-ahead .filled { fill: var(--accent); fill-opacity: 1 }
.is-provisional .is-ahead .filled { fill-opacity: .35; stroke: var(--accent) }
.has-checks :is(thead th + th, [data-column]) { text-align: end; font-variant-numeric: tabular-nums }
.has-checks [data-column] strong { padding-inline: .3em; border: 2px solid; color: var(--wrong) }
@media screen and (max-width: 44em) {
  .overview, .overview tbody, .overview tbody :is(tr, td) { display: block }
  .overview { border-block-start: 2px solid var(--ink) }
  .overview thead { ${ONLY_FOR_SCREEN_READERS} }
  .overview tbody tr { padding-block: .45em; border-block-end: 1px solid var(--line) }
  .overview tbody tr > :is(th, td) { max-inline-size: none; padding: .05em 0; border: 0 }
  .overview tbody tr > :is(th, [data-column]) { display: flex; flex-wrap: wrap; gap: 0 1em;
    align-items: baseline; justify-content: space-between }
  .overview [data-column]::before { content: attr(data-column); content: attr(data-column) / "";
    font-size: .85em; text-align: start }
}
`

/** The projects of a budget. In a narrow window, the figures stand between a project's bar and its reason. */
const PROJECTS = `
.projects { font-size: .92em; line-height: 1.3 }
.projects .bar { block-size: .4em; margin-block: .3em }
.projects .number { text-align: end; font-variant-numeric: tabular-nums }
.reason { font-size: .9em; font-weight: 400 }
.reason details, .reason details[open] { margin: 0; padding: 0; border: 0 }
.reason summary, .all-projects > summary { min-block-size: 24px; margin: 0; padding-block: .2em; font-weight: 400;
  cursor: pointer }
.reason dl { display: grid; grid-template-columns: 1fr auto; gap: .25em 1em; margin: .2em 0; padding-inline-start: 1em }
.reason :is(dt, dd) { margin: 0; font-weight: 400 }
.reason dd { text-align: end; white-space: nowrap }
@media print { .reason ::details-content { content-visibility: visible } }
@media screen and (max-width: 44em) {
  .projects tbody tr.is-answer { gap: 0 .4em; align-items: start }
  .projects .is-answer th { display: contents }
  .projects .is-answer th > :first-child { flex: 1 1 0; min-inline-size: 55% }
  .projects .is-answer td.number { flex: 1 0 31%; text-align: start; white-space: nowrap }
  .projects .is-answer th + td.number:nth-last-child(3) { flex-basis: 16% }
  .projects .is-answer td.number:last-child { flex-basis: 42% }
  .projects .is-answer td:not(:empty)::before { display: block; margin: 0; white-space: normal }
  .projects .reason { order: 1; inline-size: 100%; margin-block-start: .35em }
}
`

export const RESULT_STYLE: string = TEXT + TABLES + NARROW + PICTURES + OVERVIEW + PROJECTS

/** The style of an administrator's text. */
export const PROSE_STYLE = `
.prose { white-space: pre-line; overflow-wrap: break-word }
.prose :is(ul, ol) { padding-inline-start: 1.8em; text-align: start }
.prose li, .prose li > * { margin-block: .2em }
.prose :is(h3, h4) { margin-block: .8em .2em; font-size: 1em }
.prose h4 { font-style: italic }
.prose a { overflow-wrap: anywhere }
@media print { .prose a { color: inherit } .prose [data-path]::after { content: attr(data-path) } }
`
