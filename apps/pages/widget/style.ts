/** The style of `<psephos-result>`. Text has the page's font and colour, so it is legible on any background. */
import { RESULT_STYLE } from '../../../client/drawing/style.ts'

/** The element's own width decides its layout, because it can stand in a narrow column. */
export const STYLE: string = `${RESULT_STYLE.replaceAll('@media screen and', '@container')}
:host { display: block; box-sizing: border-box; inline-size: 100%; container-type: inline-size;
  color: var(--psephos-text, inherit); background: var(--psephos-background, transparent) }
:host([hidden]) { display: none }
[dir] {
  --ink: currentColor; --quiet: currentColor; --border: #8a8a8a;
  --paper: var(--psephos-background, transparent);
  --accent: var(--psephos-accent, #2f7fc1);
  --line: var(--psephos-line, #8a8a8a80);
}
:host > div { line-height: 1.4; text-align: start; overflow-wrap: anywhere }
a { color: inherit }
p { margin-block: 0 .35em }
.name { font-size: 1.3em; font-weight: 700; line-height: 1.2 }
.strap { font-weight: 700 }
.when, .shortage, .panel { font-size: .9em }
.notes, .small-print { font-size: .8em }
.panel { margin-block: .5em; padding-inline-start: .6em; border-inline-start: .3em solid var(--accent) }
.turnout { margin-block: .6em; font-size: 1.2em }
.turnouts { margin-block: .6em; padding: 0; list-style: none }
.turnouts li { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 1em; margin-block-end: .6em }
.original { display: block; inline-size: fit-content; font-size: .85em }
progress { display: block; inline-size: 100%; block-size: .6em; margin-block-start: .2em; border: 0; appearance: none;
  background: var(--line) }
::-webkit-progress-bar { background: none }
::-webkit-progress-value { background: var(--accent) }
::-moz-progress-bar { background: var(--accent) }
table { inline-size: 100%; border-collapse: collapse }
th, td { border-block-end: 1px solid var(--line); font-weight: inherit; text-align: start; vertical-align: top }
.is-winner .outcome { border-color: var(--accent); color: inherit }
.is-final .badge { border: 2px solid var(--accent); color: inherit; background: none }
`
