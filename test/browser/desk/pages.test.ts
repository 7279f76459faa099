/** The pages of the desk keep what is typed, have no fault that axe finds, and are no wider than a telephone. */
import { strict as assert } from 'node:assert'
import { isAsset, readAsset } from '../../../apps/desk/assets.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { axeViolations } from '../../support/browser/screen.ts'
import { type LoopbackSite, type StaticFiles, serve } from '../site.ts'
import { type DrawnPage, drawPages } from './drawn-pages.ts'
import { Typist } from './typing.ts'

/** The number of pages that are also opened in other languages. */
const LONGEST = byDepth(3, 6)

/** Controls whose names the sources compute, so that `listUntried` cannot find them. */
const COMPUTED = [
  'declare place-',
  'draft paste-',
  'draft ward---',
  'letters page',
  'mail-server host',
  'spares person',
  'totals ballots',
  'voters column--',
  'voters value--',
]

interface Visit {
  readonly name: string
  readonly html: string
  /** The rules that axe checks, if any. */
  readonly rules: 'all' | 'texts' | undefined
}

/** Returns the pages with a kind that no page before them has. */
function withNew(
  pages: readonly DrawnPage[],
  kindsOf: (page: DrawnPage) => readonly string[],
): readonly DrawnPage[] {
  const seen = new Set<string>()
  return pages.filter((page) => {
    const { size } = seen
    for (const kind of kindsOf(page)) seen.add(kind)
    return seen.size > size
  })
}

/**
 * Chooses the longest page of each path and of each kind of tag, and the longest of all in other languages. The
 * usual run leaves a page out of axe's check if others have all its kinds of tags.
 */
function planVisits(drawn: readonly DrawnPage[]): readonly Visit[] {
  const sorted = drawn.toSorted((one, other) => other.html.length - one.html.length)
  const pages = withNew(sorted, ({ path, kinds }) => [path, ...kinds])
  const forAxe = byDepth(
    withNew(pages, ({ kinds }) => kinds),
    pages,
  )
  const visits = pages.map(
    (page, index): Visit => ({
      name: `${page.path}-${index}`,
      html: page.html,
      rules: forAxe.includes(page) ? 'all' : undefined,
    }),
  )

  const translated = sorted.filter(({ translations }) => 'de' in translations)
  const longest = withNew(translated, ({ path }) => [path]).slice(0, LONGEST)
  for (const [index, { path, translations }] of longest.entries())
    for (const [language, html] of Object.entries(translations)) {
      assert.ok(html.includes(`<html lang="${language}"`), `${path} is not in ${language}`)
      visits.push({ name: `${path}-${index}-${language}`, html, rules: 'texts' })
    }
  return visits
}

async function serveVisits(visits: readonly Visit[]): Promise<LoopbackSite> {
  const files: Record<string, StaticFiles[string]> = {}
  for (const { name, html } of visits) {
    // A page whose work goes on would load itself again.
    files[`/${name}`] = {
      type: 'text/html; charset=utf-8',
      content: html.replace(/ data-(?:waits|follows)\b/g, ' data-still'),
    }
    for (const [, asset = ''] of html.matchAll(/ (?:src|href)="([^"]+)"/g))
      if (isAsset(asset)) files[`/${asset}`] ??= await readAsset(asset)
  }
  return serve(files, "default-src 'self' data: 'unsafe-inline'")
}

describe('the pages of the desk', () => {
  before(function () {
    requireChromium(this)
  })

  it('keep their input over a restart, have no fault that axe finds, and fit on a telephone', async () => {
    const browser = await startChromium()
    let site: LoopbackSite | undefined
    try {
      const typist = new Typist(browser)
      const visits = planVisits(await drawPages(typist))
      site = await serveVisits(visits)
      assert.deepEqual(typist.listUntried(), [], 'no scene draws these controls')
      for (const control of COMPUTED) assert.ok(typist.tried.has(control), control)

      const page = await browser.newPage({ viewport: { width: 360, height: 800 }, reducedMotion: 'reduce' })
      const faults = typist.faults
      for (const { name, rules } of visits) {
        await page.goto(`${site.origin}/${name}`)
        const width = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)
        if (width > 0) faults.push(`${name} is ${width} px wider than the window`)
        if (rules === undefined) continue
        for (const fault of await axeViolations(page, rules)) faults.push(`${name}: ${fault}`)
      }
      assert.deepEqual(faults, [])
    } finally {
      await browser.close()
      await site?.close()
    }
  })
})
