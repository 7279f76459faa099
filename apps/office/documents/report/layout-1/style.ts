/** The style sheet of layout 1. */
export const STYLE = `
@page { margin: 12mm 16mm }
* { box-sizing: border-box }
html { background: #fff; color: #111; font: 10.5pt/1.45 "Liberation Sans", Arial, Helvetica, sans-serif }
body { margin: 0 }
html { font-size: 9.5pt; line-height: 1.25 }
main { max-width: 46rem; margin: 0 auto; padding: 0 1.25rem }
article { padding: 2rem 0 }
article + article { border-top: 1pt dashed; break-before: page }
h1 { font-size: 17pt; line-height: 1.2; margin: .2em 0 }
h2 { font-size: 11.5pt; margin: 1em 0 .3em; padding-top: .4em; border-top: 1pt solid; break-after: avoid }
h1, h2, p, th, td { overflow-wrap: anywhere }
p { margin: .25em 0 }
.kind { letter-spacing: .04em; text-transform: uppercase; font-weight: bold }
.headline { font-size: 12pt; font-weight: bold }
.note, footer { font-size: 8pt }
.note p { display: inline; margin-inline-end: .4em }
table { width: 100%; border-collapse: collapse; margin: .3em 0 }
caption { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%) }
th, td { text-align: start; vertical-align: top; font-weight: normal; padding: .12em 0 }
tr, .declared, footer { break-inside: avoid }
.votes tr { border-bottom: .5pt solid #999 }
.votes tbody th { width: 100% }
.number { text-align: end; padding-inline-start: 1em; font-variant-numeric: tabular-nums; overflow-wrap: normal }
td.number { white-space: nowrap }
.is-winner th, .is-list th { font-weight: bold }
.is-candidate th { padding-inline-start: 1.2em }
.outcome { font-size: 8pt; font-weight: normal; padding: 0 .4em; border: .5pt solid; border-radius: .3em }
dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 20em), 1fr)); gap: 0 2em; margin: .3em 0 }
dl div { display: flex; justify-content: space-between; gap: 1em; padding: .12em 0; border-bottom: .5pt solid #999 }
dd { margin: 0 }
.declared { border: 1.5pt solid; padding: .4em .8em; margin: 1em 0 .6em }
footer th { width: 40%; padding-inline-end: 1em }
code { font: 7.5pt/1.4 "Liberation Mono", Consolas, monospace; direction: ltr; unicode-bidi: isolate }
@media print { main, article { max-width: none; padding: 0 } article + article { border: 0 } }
`
