/**
 * Wraps a request in a form with one file (RFC 7578). Web firewalls with the OWASP Core Rule Set let no other
 * binary body pass, and a browser sends a form to another site without a preflight request.
 *
 * The file has a full stop after each hyphen of the request. So it contains no `--`, which ModSecurity takes
 * for a false boundary at the start of a line, and one boundary serves all forms.
 *
 * This file imports no code, because a page's first script uses it before the client is loaded.
 */

/** The content type of the forms that {@link encodeForm} makes. */
export const FORM_TYPE = 'multipart/form-data; boundary=psephos'
/** The content type of a node's responses. Its parameter tells clients that the node reads forms. */
export const RESPONSE_TYPE = 'application/octet-stream; forms=1'

/** Maximum bytes of a form's boundaries and headers. */
const MAX_WRAPPING_BYTES = 512
const HYPHEN = 0x2d
const FULL_STOP = 0x2e

/** Returns the form for a request. The same request always gives the same bytes. */
export function encodeForm(request: Uint8Array): Uint8Array {
  let length = request.length
  for (let at = request.indexOf(HYPHEN); at >= 0; at = request.indexOf(HYPHEN, at + 1)) length++
  // The name makes the form's length odd, so that a node that knows no forms cannot read it as a list of ids.
  const name = length % 2 === 0 ? 'qq' : 'q'
  const head = `--psephos\r\nContent-Disposition: form-data; name="q"; filename="${name}"\r\n\r\n`
  const tail = '\r\n--psephos--\r\n'

  const form = new Uint8Array(head.length + length + tail.length)
  const encoder = new TextEncoder()
  let offset = encoder.encodeInto(head, form).written
  for (let at = 0; at < request.length; at++) {
    form[offset++] = request[at]!
    if (request[at] === HYPHEN) form[offset++] = FULL_STOP
  }
  encoder.encodeInto(tail, form.subarray(offset))
  return form
}

/** Returns the request in a form with any boundary, or undefined if the form is malformed. */
export function decodeForm(form: Uint8Array): Uint8Array | undefined {
  const [head, boundary] =
    /^(--[ -~]+)\r\n(?:[ -~]+\r\n)+\r\n/.exec(decodeLatin1(form, 0, MAX_WRAPPING_BYTES)) ?? []
  if (head === undefined) return undefined
  const tail = `\r\n${boundary}--${form.at(-1) === HYPHEN ? '' : '\r\n'}`
  const end = form.length - tail.length
  if (end < head.length || decodeLatin1(form, end, form.length) !== tail) return undefined

  const request = new Uint8Array(end - head.length)
  let length = 0
  for (let offset = head.length; offset < end; offset++) {
    request[length++] = form[offset]!
    if (form[offset] === HYPHEN && form[++offset] !== FULL_STOP) return undefined
  }
  return request.subarray(0, length)
}

/** Whether a body with this content type is a form. */
export function isFormType(contentType: string | undefined): boolean {
  return /^multipart\/form-data\b/i.test(contentType ?? '')
}

/** Returns the maximum size of a form for a request of this size. */
export function maxFormBytes(requestBytes: number): number {
  return 2 * requestBytes + MAX_WRAPPING_BYTES
}

function decodeLatin1(bytes: Uint8Array, start: number, end: number): string {
  return Reflect.apply(String.fromCharCode, undefined, bytes.subarray(start, end))
}
