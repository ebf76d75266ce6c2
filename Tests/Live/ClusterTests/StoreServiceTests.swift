import Cluster
import Foundation
import HTTPSupport
import Languages
import Localization
import NIOHTTP1
import Testing
import Weeks

@Suite("Week 2's store over HTTP")
struct StoreServiceTests {
  private let service = StoreService()

  @Test("a context goes with the key that it was read of, and with no other")
  func contexts() async {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("no-disks")
    let cluster = LiveCluster(
      ClusterPlan(
        week: "week2", title: "Store", program: "",
        runtimes: (ProgrammingLanguages.standard, ProgrammingLanguages.standard), service: service, nodes: 3,
        folder: folder))
    func ask(_ method: HTTPMethod, _ path: String, context: String? = nil) async -> HTTPResponseStatus {
      var head = HTTPRequestHead(version: .http1_1, method: method, uri: path)
      if let context { head.headers.add(name: "X-Lab-Context", value: context) }
      return await service.answer(WebRequest(head, body: Array("1".utf8)), at: 1, in: cluster).status
    }
    // No node runs: what is asked is noted all the same.
    #expect(await ask(.GET, "/kv/x") == .serviceUnavailable)
    #expect(await ask(.PUT, "/kv/x", context: "1.AA==") == .gatewayTimeout)
    for context in ["1.AA==", "2.AA==", "3.AA==", "-1.AA==", "AA=="] {
      #expect(await ask(.PUT, "/kv/y", context: context) == .badRequest, "\(context)")
    }
    #expect(await ask(.PUT, "/kv/y", context: "0.AA==") == .gatewayTimeout)
  }
}
