/** `npm run reference`: writes the generated files of `docs/reference/` and `docs/specification/`. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from './build/settings.ts'
import { referenceFiles } from './reference/files.ts'

for (const [path, text] of await referenceFiles()) writeFileSync(join(ROOT, path), text)
