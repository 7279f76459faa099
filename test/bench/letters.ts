/** Measures the commands that make the codes and the letters of a yes/no vote with return codes. */
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aPrinter, CONTACT } from '../support/office/check-numbers.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

/** Prints `letters.codes` and `letters.write*`. */
export function run(report: BenchReporter, { voters }: BenchOptions): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const lines = Array.from({ length: voters }, (_, i) => `Voter ${i},Long Road ${i},10557,Athens\n`)
    const start = performance.now()
    const letters = await aPrinter(directory, `name,street,postcode,city\n${lines.join('')}`)
    const made = performance.now()
    report('letters.codes', (made - start) / 1000, 's', { note: `${voters} voters` })
    const before = process.cpuUsage()
    await letters('letters.html', '--page', 'https://vote.athens.example/', ...CONTACT)
    const note = `${voters} letters with an address, a QR code and check numbers`
    report('letters.write', (performance.now() - made) / 1000, 's', { note })
    const { user, system } = process.cpuUsage(before)
    report('letters.write.processor', (user + system) / 1e6, 's')
  })
}
