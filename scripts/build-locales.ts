/** Compiles the translations, or lists the errors in them. Run it with `npm run build:locales`. */
import { buildLocales } from './build/locales.ts'

await buildLocales().catch((error: Error) => {
  console.error(error.message)
  process.exit(1)
})
