/**
 * Defines `<psephos-result network="…" election="…">`, which shows a vote on any web page. It verifies the validators'
 * signatures, and computes the verdict. It leaves the trustees' decryptions to the observers' page, because a large count
 * would need the arithmetic kernel, or freeze the page.
 */
import { bestLanguage, LANGUAGES, type Language } from '../../locales/languages.ts'
import { element } from '../parts/element.ts'
import { createLocale, drawState, type WidgetTexts } from './drawing.ts'
import { follow, type WidgetState } from './follow.ts'
import { STYLE } from './style.ts'

type TextLoaders = Readonly<Record<Language, () => Promise<{ readonly TEXTS: WidgetTexts }>>>

/** Defines the element. The loader that `scripts/build/widget.ts` generates calls this once. */
export function defineElement(loaders: TextLoaders): void {
  class ResultElement extends HTMLElement {
    static readonly observedAttributes = ['network', 'election', 'organiser', 'lang']
    readonly #root = this.attachShadow({ mode: 'open' })
    #following: AbortController | undefined

    connectedCallback(): void {
      // Unlike a `<style>` element, a constructed sheet needs no permission from a content security policy.
      // It belongs to one document, and the element may have moved into a frame.
      const sheet = new (this.ownerDocument.defaultView ?? window).CSSStyleSheet()
      sheet.replaceSync(STYLE)
      this.#root.adoptedStyleSheets = [sheet]
      // The element's own content stays until the texts have arrived.
      this.#root.replaceChildren(element('slot'))
      this.#following = new AbortController()
      const { signal } = this.#following
      const language = bestLanguage([
        this.closest('[lang]')?.getAttribute('lang') ?? '',
        ...navigator.languages,
      ])
      const loading = loaders[language]().then(({ TEXTS }) => createLocale(language, TEXTS))

      const show = async (state: WidgetState): Promise<void> => {
        const locale = await loading
        const attributes = { lang: language, dir: LANGUAGES[language].direction }
        if (!signal.aborted) redraw(this.#root, element('div', attributes, drawState(locale, state)))
      }
      void show({})
      const read = (name: string): string | undefined => this.getAttribute(name)?.trim()
      void follow(
        {
          network: read('network') ?? '',
          election: read('election') ?? '',
          organiser: read('organiser') ?? null,
        },
        signal,
        show,
      )
    }

    disconnectedCallback(): void {
      this.#following?.abort()
      this.#following = undefined
    }

    attributeChangedCallback(_name: string, before: string | null, after: string | null): void {
      if (this.#following === undefined || before === after) return
      this.disconnectedCallback()
      this.connectedCallback()
    }
  }
  customElements.define('psephos-result', ResultElement)
}

/** Replaces the content. The link that has the keyboard's focus passes it on to its successor. */
function redraw(root: ShadowRoot, content: HTMLElement): void {
  const focused = [...root.querySelectorAll('a')].find((link) => link === root.activeElement)
  root.replaceChildren(content)
  if (focused === undefined) return

  const links = [...root.querySelectorAll('a')]
  const successor = links.find(({ hash }) => hash === focused.hash) ?? links.at(-1)
  successor?.focus({ preventScroll: true })
}
