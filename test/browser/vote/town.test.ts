/** The voters' page of one open election. The stories in `town/` share its node and a browser. */
import { onStage } from './stage.ts'
import { describeChecks } from './town/after.ts'
import { describeFlow } from './town/flow.ts'
import { describeLackingBrowsers } from './town/lacking.ts'
import { describeSharedDevice } from './town/shared-device.ts'

describe('in a town with one open election', () => {
  const stage = onStage()

  describe("the voters' page", () => describeFlow(stage))
  describe("the checks of the voters' page", () => describeChecks(stage))
  describe('a browser that lacks functions', () => describeLackingBrowsers(stage))
  describe('a device that voters share', () => describeSharedDevice(stage))
})
