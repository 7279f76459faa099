/** Runs the kernel's suites in one process. There they share a compiler, whose first compilation is slow. */
import './bounds-suite.ts'
import './field-suite.ts'
import './secrets-suite.ts'
