import Curriculum
import LabKit
import Localization
import Runner
import Testing
import Weeks

struct GatewayBandTests {
  /// A request may time out after 1,000 ms, and only then open a breaker for the longest time allowed. Then a page is served.
  @Test func `No band requires a faster recovery than the contract does`() throws {
    let pool = try #require(Suites.week4.stage(named: "4C").scenarios.compactMap(\.pool).first)
    let recovery = try #require(pool.quantities.firstIndex { $0.title == "p95 recovery time in ms" })
    let strictest = try #require(pool.bands.compactMap { $0.limits[recovery] }.min())
    #expect(strictest >= 1_000 + GatewayBounds.restMilliseconds + GatewayBounds.limitMilliseconds)
  }
}
