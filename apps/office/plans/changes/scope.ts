// OLD-91: import it from `subjects.ts`, and delete this file.
export { isChangeable } from './subjects.ts'
