/** Reads the form of a signing page. */

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" }

const unescaped = (text: string): string =>
  text.replace(/&(amp|lt|gt|quot|#39);/g, (_, name) => ENTITIES[name]!)

/** Returns the form with a plan's hash; undefined if the page is no signing page. */
export function signingForm(
  html: string,
): { readonly action: string; readonly fields: Readonly<Record<string, string>> } | undefined {
  const form = html.match(/<form [\s\S]*?<\/form>/g)?.find((one) => one.includes('name="plan"'))
  if (form === undefined) return undefined
  const inputs = [...form.matchAll(/<input type="hidden" name="([^"]*)" value="([^"]*)">/g)]
  const fields = Object.fromEntries(inputs.map(([, name, value]) => [name!, unescaped(value!)]))
  return { action: unescaped(/action="([^"]*)"/.exec(form)![1]!), fields }
}
