/**
 * The kernel for SECRET scalars, a binary of its own. It multiplies pairs of points, whose two lanes have
 * separate scalars, in constant time: whatever the scalars are, it runs the same instructions on the same
 * addresses. So there is no branch, no address and no `select` that depends on a scalar, and all numbers are
 * integers.
 *
 * It follows Bernstein, Duif, Lange, Schwabe and Yang, "High-speed high-security signatures" (2012), section
 * 4: signed digits, tables of fixed points for every second digit, and lookups that read every entry of a row
 * and keep one by a mask. Points that have no table share their doublings (Straus 1964). The formulas are
 * complete (point.ts), so that no sum is a special case.
 *
 * WebAssembly does not guarantee constant time. An engine may compile masks to branches, and a processor may
 * take longer for some operands.
 */
export { normalise, readExtended, writeAffine } from '../encoding'
export { addPoint, spreadPoint } from '../point'
export { multiplyFixed, multiplyGiven, prepareFixed } from './multiply'
import { initialise } from '../point'

/** Returns the address at which the caller's memory begins. */
export function heap(): usize { return (__heap_base + 15) & ~15 }

initialise()
