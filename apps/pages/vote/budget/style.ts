/** The style of a budget's ballot. It is a string, so that it arrives with the script, and only for budgets. */
export const STYLE = `
form:has(.basket) { --edge: min(1.25rem, 5.5vw) }
.basket [hidden], .projects > [hidden] { display: none }
form:has(.basket) > fieldset > .panel { font-size: 0.875rem }

.search { margin-inline: calc(-1 * var(--edge)); padding: 0.5rem var(--edge); background: var(--paper) }
.search label { position: relative; display: block }
.search input[type] { border-radius: 1.5rem; padding-inline: 2.5rem 1rem }
.search label::before, .search label::after { content: ""; position: absolute; color: var(--quiet) }
.search label::before { inset-inline-start: 0.9rem; inset-block-start: calc(50% - 0.55rem); padding: 0.33rem;
  border: 2px solid; border-radius: 50% }
.search label::after { inset-inline-start: 1.52rem; inset-block-start: calc(50% + 0.28rem); inline-size: 0.45rem;
  border-block-start: 2px solid; rotate: 45deg }
[dir=rtl] .search label::after { rotate: -45deg }
::placeholder { color: var(--quiet); opacity: 1 }
.filters { padding-block-start: 0.125rem; display: flex; flex-wrap: wrap; gap: 0.5rem }
.filters select { flex: 1 1 8rem; inline-size: 8rem; min-block-size: 2.5rem; padding: 0.25rem 0.375rem;
  font-size: 0.875rem; text-overflow: ellipsis }
.found { display: flex; flex-wrap: wrap; gap: 0 1rem; align-items: center; justify-content: space-between;
  min-block-size: 2.5rem; margin: 0; font-size: 0.875rem; color: var(--quiet) }
.found button.plain { min-block-size: 2.5rem }
.skip:not(:focus) { position: absolute; inline-size: 1px; overflow: hidden; white-space: nowrap; clip-path: inset(50%) }
#found:focus, #lack:focus { outline: none }

.projects { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.875rem; align-content: start; margin-block-end: 1rem }
.projects.is-filtered { min-block-size: calc(100vh - 12rem) }
.project { overflow: hidden; border: 2px solid var(--line); border-radius: 0.75rem }
.project.is-chosen { border-color: var(--accent); background: var(--soft); box-shadow: 0 0 0 1px var(--accent) }
.project:has(.choice > :focus-visible) { outline: 3px solid var(--ink); outline-offset: 3px }
.projects .project .profile, .projects .project .choice { margin: 0; border: 0; border-radius: 0; outline: 0;
  background: none; box-shadow: none }
.projects .project .choice { position: relative; display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0;
  align-items: start; padding: 0 0.875rem }
.project div.choice { cursor: auto }
.project .choice > :is(input, .rank) { grid-area: 2 / 1; margin-block: 0.875rem; margin-inline: 0 0.75rem }
.project .ranked > input { inline-size: 2rem; block-size: 2rem }
.project .choice > .rank { margin-block-start: 0.625rem }
.project .choice > :last-child { grid-area: 2 / 2; min-inline-size: 0; padding-block: 0.75rem; line-height: 1.35 }
.project .profile .portrait { grid-area: 1 / 1 / 2 / 3; inline-size: calc(100% + 1.75rem); block-size: auto;
  aspect-ratio: 16 / 9; margin-inline: -0.875rem; border-radius: 0; object-fit: cover }
.project b { display: block; font-weight: 600 }
.project b + .cost { display: inline-block; margin-inline-end: 0.375rem; color: var(--ink) }
.project b .cost { color: var(--wrong) }
.tag { display: inline-block; margin-block-start: 0.375rem; padding: 0.0625rem 0.5rem; border: 1px solid var(--line);
  border-radius: 0.875rem; font-size: 0.8125rem; color: var(--quiet) }
.why, .rivals { display: block; font-size: 0.875rem; color: var(--quiet) }
.why:not(:empty) { margin-block-start: 0.5rem; padding-inline-start: 0.5rem; border-inline-start: 3px solid }
.why.mistake { color: var(--wrong) }
.is-barred :is(.portrait, .rank, [name=answer]:not(.ranked *), .arrow) { opacity: 0.55 }
.project .profile details { font-size: 0.875rem }
.project .profile summary { padding-block: 0.5rem }
.stepper { display: flex; gap: 0.5rem; margin-block-start: 0.625rem }
.project .stepper input[type] { inline-size: 4.5rem; block-size: auto; margin: 0; padding-block: 0; text-align: center;
  font-weight: 600; appearance: textfield }
.project .stepper input:focus-visible { outline: 3px solid var(--ink) }
.stepper ::-webkit-inner-spin-button { display: none }
.given { font-weight: 600 }
:is(#chosen, .picked) .cost:has(+ .given) { display: inline; margin-inline-end: 0.375rem }
:is(#chosen, .picked) .title { display: block }
.answers > div:has(.picked) > dd:first-of-type { grid-column: 1 / 3 }
.answers > div:has(.picked) > dd:last-of-type { grid-row: 1 }
.picked + div { margin-block-start: 0.75rem }
.picked li { margin-block: 0.625rem; line-height: 1.3 }
.picked .cost, .picked .given, .picked p { font-size: 0.875rem }

.basket { display: flex; flex-wrap: wrap; gap: 0 0.5rem; align-items: center;
  margin: 1rem calc(-1 * var(--edge)) 0; padding: 0 var(--edge) 0.625rem; background: var(--paper);
  box-shadow: 0 -0.25rem 1rem #0003 }
.meter, #chosen, #lack { flex: 1 0 100%; min-inline-size: 0; order: -1 }
.meter { block-size: 0.375rem; margin: 0 calc(-1 * var(--edge)) 0.625rem; border: 0; background: var(--line); appearance: none }
.meter::-webkit-progress-bar { background: none }
.meter::-webkit-progress-value { background: var(--accent) }
.meter::-moz-progress-bar { background: var(--accent) }
#basket { flex: 1 1 0; display: flex; gap: 0.5rem; align-items: center; padding: 0; border: 0; line-height: 1.25; text-align: start;
  color: var(--ink); background: none }
#basket b { display: block; font-weight: 700 }
#basket b + span { font-size: 0.875rem; font-weight: 400; color: var(--accent); text-decoration: underline; text-underline-offset: 0.15em }
#basket::before { content: ""; flex: none; inline-size: 0.75rem; block-size: 0.75rem; margin: 0.375rem 0.125rem 0;
  border: solid var(--accent); border-width: 3px 0 0 3px; rotate: 45deg }
#basket[aria-expanded=true]::before { margin-block: 0 0.375rem; rotate: 225deg }
.basket > :last-child { margin-inline-start: auto; padding-inline: min(1.25rem, 3.5vw) }
#lack { margin-block-end: 0.625rem; padding: 0.5rem 0.75rem; border-inline-start: 0.375rem solid; font-size: 0.875rem;
  background: var(--wrong-soft) }
#chosen { max-block-size: 55vh; margin: -0.375rem -0.375rem 0.625rem; padding-inline: 0.375rem; overflow-y: auto;
  overscroll-behavior: contain; font-size: 0.875rem; line-height: 1.3 }
#chosen ol { margin: 0; padding: 0; list-style: none }
#chosen li { display: flex; flex-wrap: wrap; gap: 0.375rem 0.5rem; align-items: center; margin: 0; padding-block: 0.5rem;
  border-block-end: 1px solid var(--line) }
#chosen .name { flex: 1 1 6.5rem; min-inline-size: 0 }
#chosen li > :last-child { display: flex; gap: 0.25rem; margin-inline-start: auto }
#chosen .arrow { inline-size: 2.32rem; min-block-size: 2.32rem; font-size: 1.25rem }
#chosen .rank { inline-size: 1.75rem; color: var(--on-accent); background: var(--accent); border-color: var(--accent) }
#chosen p { margin-block: 0.625rem 0 }

@media (max-width: 23rem) {
  .basket { font-size: 0.875rem }
}
@media (min-width: 40rem) {
  .projects:has(.portrait) { grid-template-columns: repeat(2, minmax(0, 1fr)) }
}
@media (min-height: 20rem) {
  .basket { position: sticky; inset-block-end: 0; z-index: 1 }
  form:has(.basket) fieldset :is(input, summary, a, select, button):not(#search) { scroll-margin-block: 7rem 10rem }
}
@media (min-height: 32rem) {
  .search { position: sticky; inset-block-start: var(--pinned, 0); z-index: 1 }
  .finder { scroll-margin-block-start: var(--pinned, 0) }
}
@media (forced-colors: active) {
  .project.is-chosen { border-color: Highlight }
  .basket { border: 2px solid }
}
`
