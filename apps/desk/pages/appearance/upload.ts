/** The browser's part of forms with files and colours. Without it, a file is sent with the next button. */

/** Sends a form as soon as the clerk has chosen a file. `say` tells screen readers about that. */
export function sendChosenFiles(form: HTMLFormElement, say: (text?: string) => void): void {
  const { uploads, preparing = '', tooMuch = '' } = form.dataset
  const note = document.createElement('p')
  form.addEventListener('change', ({ target }) => {
    const field = target as HTMLInputElement
    if (!field.files?.length) return

    const isTooMuch = [...field.files].reduce((sum, { size }) => sum + size, 0) > Number(uploads)
    note.className = isTooMuch ? 'mistake' : 'waiting'
    note.textContent = isTooMuch ? tooMuch : preparing
    field.after(note)
    say(note.textContent)

    if (isTooMuch) field.value = ''
    else form.requestSubmit()
    // The next page would not have what the clerk types from now on.
    form.inert = !isTooMuch
  })
}

/** Shows a colour picker, and connects it with the text field in its `data-picks`. */
export function connectPicker(picker: HTMLInputElement): void {
  const field = document.getElementById(picker.dataset.picks ?? '') as HTMLInputElement
  const follow = (): void => {
    if (/^#[\da-f]{6}$/i.test(field.value)) picker.value = field.value
  }

  follow()
  picker.hidden = false
  field.addEventListener('input', follow)
  picker.addEventListener('input', () => {
    field.value = picker.value
  })
}
