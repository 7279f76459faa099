/**
 * Preserves what the clerk has typed into form fields when a change of language reloads the page. Passphrases
 * and files are not preserved.
 */

/**
 * The key under which the fields are kept in session storage. The entry is removed as soon as the page has
 * loaded.
 */
const STORAGE_KEY = 'typed'
const FIELDS =
  'main :is(input:not([type="hidden"], [type="password"], [type="file"]), textarea:not([readonly]))'

type Field = HTMLInputElement | HTMLTextAreaElement

/**
 * The values of a page's fields, in order. An unchanged field is stored as null, so that it gets its default
 * text in the new language.
 */
interface Typed {
  readonly page: string
  readonly fields: readonly (string | boolean | null)[]
}

const fields = (): readonly Field[] => [...document.querySelectorAll<Field>(FIELDS)]

const hasMark = (field: Field): field is HTMLInputElement =>
  field.type === 'radio' || field.type === 'checkbox'

function typedIn(field: Field): string | boolean | null {
  if (hasMark(field)) return field.checked === field.defaultChecked ? null : field.checked
  return field.value === field.defaultValue ? null : field.value
}

/** Tells whether a field of `form` differs from what the desk has sent. */
export function hasChanges(form: HTMLFormElement): boolean {
  return fields().some((field) => field.form === form && typedIn(field) !== null)
}

/** Saves the page's fields when `form` is submitted, and restores them after the page has reloaded. */
export function preserveFields(form: HTMLFormElement): void {
  const page = location.pathname + location.search
  const stored = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null') as Typed | null
  sessionStorage.removeItem(STORAGE_KEY)

  const now = fields()
  if (stored?.page === page && stored.fields.length === now.length)
    for (const [i, field] of now.entries()) fill(field, stored.fields[i] ?? null)

  form.addEventListener('submit', () => {
    sessionStorage.setItem(
      STORAGE_KEY,
      JSON.stringify({ page, fields: fields().map(typedIn) } satisfies Typed),
    )
  })
}

function fill(field: Field, typed: string | boolean | null): void {
  if (typed === null) return
  if (hasMark(field)) field.checked = typed === true
  else field.value = String(typed)
  const closed = field.closest('details')
  if (closed !== null) closed.open = true
}
