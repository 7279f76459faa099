/** Answers the desk's questions about an uploaded list, as a browser without scripts does. */
import type { DeskBrowser, DeskReply } from './desk.ts'

type Fields = Readonly<Record<string, string | undefined>>

/** Presses the button `does`, with its form's fields as they are drawn. A change to undefined clears a tick. */
export function pressButton(
  browser: DeskBrowser,
  { page, text }: DeskReply,
  does: string,
  changes: Fields = {},
): Promise<DeskReply> {
  const form = text.match(/<form.*?<\/form>/gs)?.find((one) => one.includes(`name="does" value="${does}"`))
  if (form === undefined) throw new Error(`no button "${does}" in ${/<main.*<\/main>/s.exec(text)}`)
  const patterns = [
    /<input type="(?:hidden|text)"[^>]* name="([^"]*)"[^>]* value="([^"]*)"/g,
    /<input[^>]* name="([^"]*)" value="([^"]*)" checked>/g,
    /<select[^>]* name="([^"]*)".*?<option value="([^"]*)" selected/gs,
  ]
  const drawn = patterns.flatMap((pattern) => [...form.matchAll(pattern)].map((match) => match.slice(1)))
  const fields = Object.entries<string>({ ...Object.fromEntries(drawn), ...changes, does })
  return browser.send(
    /[\w-]+(?=\?|$)/.exec(page)![0],
    Object.fromEntries(fields.filter(([, value]) => value !== undefined)),
  )
}

/** Returns the answers that agree with the desk's proposal for a doubtful heading and for doubtful lines. */
function proposedAnswers({ text }: DeskReply): Fields {
  const asked = [...text.matchAll(/<fieldset id="(line-\d+)">.*?<\/fieldset>/gs)]
  const answers = asked.map(([question, name]) => [name, question.includes('is left out') ? 'skip' : 'keep'])
  if (/name="headingRow"[^>]*><option value="" selected/.test(text)) {
    // The heading is the first line that the table does not show as a title.
    const lines = [...text.matchAll(/<option value="([1-9]\d*)"/g)].map(([, line]) => line)
    const hasHeading = /<th scope="col"><span[^>]*>\w+<\/span> <bdi>[^<]/.test(text)
    answers.push(['headingRow', hasHeading ? lines.find((line) => !text.includes(`"skip-${line}"`)) : '0'])
  }
  return Object.fromEntries(answers)
}

/** Agrees to the proposed columns and votes. Returns any other screen as it is, also that of an earlier release. */
export async function agreeToColumns(browser: DeskBrowser, screen: DeskReply): Promise<DeskReply> {
  let shown = screen
  for (const does of ['columns', 'votes', 'lines']) {
    if (!shown.text.includes(`name="does" value="${does}"`)) continue
    const weighted = /value="\d+" selected/.test(shown.text) ? 'yes' : 'no'
    shown = await pressButton(browser, shown, does, does === 'votes' ? { weighted } : proposedAnswers(shown))
  }
  return shown
}

/** Uploads a list of voters, agrees to the proposals, and returns the preview. */
export async function previewList(
  browser: DeskBrowser,
  fields: Parameters<DeskBrowser['send']>[1],
): Promise<DeskReply> {
  return agreeToColumns(browser, await browser.send('voters', { ...fields, does: 'bring' }))
}
