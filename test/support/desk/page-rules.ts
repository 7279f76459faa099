/** Checks the rules that hold on every page of the desk. The tests' browser applies them to each page. */

/** Returns the broken rules of an English page. */
export function ruleViolations(page: string, html: string): readonly string[] {
  if (!html.includes('<html lang="en"')) return []
  const times = html.match(/(?:\d{4}|status|work) at \d\d?:\d\d(?! \(| [A-Z]{2})/g) ?? []
  const faults = times.map((time) => `"${time}" names no zone`)
  const notices = noticesAboveButton(html)
  if (notices.length > 1) faults.push(`${page} has several notices above its button: ${notices.join(' | ')}`)
  return faults
}

/** Returns the first words of each panel and reminder above the page's main button. */
function noticesAboveButton(html: string): readonly string[] {
  const main = visibleHtml(html)
  const button = main.search(/<button type="submit"(?![^>]* class=)|<a class="button"/)
  const notices = main.slice(0, Math.max(0, button)).split(/class="[^"]*\b(?:panel|reminder)\b[^>]*>/)
  return notices.slice(1).map((text) => text.replace(/<[^>]*>|\n/g, '').slice(0, 50))
}

/** Returns the page's `main` without folded and hidden parts. */
export function visibleHtml(html: string): string {
  const innermost = /<details([^>]*)>\s*(<summary[\s\S]*?<\/summary>)((?:(?!<details)[\s\S])*?)<\/details>/
  let main = withoutUnchosen(/<main[\s\S]*<\/main>/.exec(html)?.[0] ?? '')
  const fold = (_: string, attributes: string, summary: string, rest: string): string =>
    / open\b/.test(attributes) ? summary + rest : summary
  for (let at = main.lastIndexOf('<details'); at >= 0; at = main.lastIndexOf('<details', at - 1))
    main = main.slice(0, at) + main.slice(at).replace(innermost, fold)
  return main
    .replace(/<(?!input)(\w+)[^>]*(?: hidden[ >]|class="heard")[\s\S]*?<\/\1>/g, ' ')
    .replace(/<option(?![^>]* selected)[\s\S]*?<\/option>/g, ' ')
}

/** Removes the fields that the style sheet hides because their option is not chosen. */
function withoutUnchosen(html: string): string {
  let [shown, at, depth] = ['', 0, 0]
  for (const piece of html.split(/(<\/?div\b[^>]*>)/)) {
    if (piece.startsWith('<div') && (depth > 0 || isUnchosen(piece, html, at))) depth++
    else if (depth === 0) shown += piece
    else if (piece === '</div>') depth--
    at += piece.length
  }
  return shown
}

function isUnchosen(tag: string, html: string, at: number): boolean {
  const since = (start: string): string => html.slice(html.lastIndexOf(start, at), at)
  const kinds = /data-for="([^"]*)"/.exec(tag)?.[1]?.split(' ')
  if (kinds) {
    const part = since('<fieldset class="part"') + html.slice(at, html.indexOf('</fieldset>', at))
    return !kinds.some((kind) => new RegExp(`value="${kind}" (?:selected|checked)`).test(part))
  }
  if (tag.includes('"if-ticked"')) return !since('class="option"').includes('value="yes" checked')
  return tag.includes('"if-typed"') && !/"typed\w*" selected/.test(since('class="optional"'))
}
