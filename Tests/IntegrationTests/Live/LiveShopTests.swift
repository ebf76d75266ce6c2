import Cluster
import Foundation
import Glibc
import TestSupport
import Testing

/// Week 3's live cluster, with curl and with several Kafka clients.
@Suite(
  "The live shop", .serialized,
  .enabled(
    if: FileManager.default.isExecutableFile(atPath: "/usr/bin/kcat"),
    "skipped: it needs kcat"))
final class LiveShopTests {
  private let port: Int
  private let cluster: LabProcess
  private var kcat: String { "timeout 60 kcat -b 127.0.0.1:\(port + 9)" }

  init() throws {
    port = try Ports.reserve()
    let arguments = [
      "cluster", "up", "week3", "--solution", "--port", "\(port)", "--kafka-port", "\(port + 9)",
    ]
    cluster = try LabProcess(arguments, in: LabProcess.repository)
    let isUp = LabProcess.waitUntil(seconds: LabProcess.patienceSeconds) { [self] in
      (try? ClusterRemote(port: port).state().nodes.allSatisfy { $0.process == "running" }) == true
        || !cluster.isRunning
    }
    try #require(isUp && cluster.isRunning, "\(cluster.errorsSoFar)")
  }

  deinit { cluster.signal(SIGKILL) }

  @discardableResult private func shell(_ line: String) throws -> String {
    let result = try InstalledLab.shell(line, in: FileManager.default.temporaryDirectory)
    #expect(result.status == 0, "\(line): \(result.errors)")
    return result.output
  }

  private func get(_ route: String) throws -> String { try shell("curl -sL localhost:\(port)/api/\(route)") }

  private func order(quantity: Int) throws -> String {
    try shell(
      #"curl -sL -X PUT localhost:\#(port)/api/orders/k\#(quantity) -d '{"user": "Ana Lee", "item": "book", "quantity": \#(quantity)}'"#
    )
  }

  private func wait(for route: String, toShow text: String) throws {
    try #require(
      try LabProcess.waitUntil(seconds: 60, stepMicroseconds: 200_000) { try get(route).contains(text) },
      "\(route): \(text)")
  }

  private func lab(_ arguments: String...) throws -> LabProcess.Result {
    try LabProcess(arguments + ["--port", "\(port)"], in: LabProcess.repository).wait()
  }

  @Test func `With kcat, an event produced twice charges once, and a malformed one harms nobody`() throws {
    #expect(try order(quantity: 0).contains("a quantity from 1"))
    let cents = try #require(try order(quantity: 2).firstMatch(of: /"cents":(\d+)/)).1
    try wait(for: "transfers", toShow: #""user":"Ana Lee""#)
    try wait(for: "inventory", toShow: #"{"book":2}"#)
    #expect(try shell("\(kcat) -L").contains(/(?s)"orders" with 4 partitions.*"returns" with 4/))
    #expect(
      try shell("\(kcat) -C -t orders -e").contains(
        #""item":"book","quantity":2,"type":"placed","user":"Ana Lee"}"#))

    let event = #"{"type": "placed", "id": "x", "user": "bo", "item": "tea", "quantity": 1, "cents": 5}"#
    try shell("\(kcat) -C -t orders -c 1 | \(kcat) -P -t orders")
    for partition in 0..<4 {
      try shell("printf '{oops\\n%s\\n' '\(event)' | \(kcat) -P -t orders -p \(partition)")
    }
    #expect(
      try shell("\(kcat) -C -t orders -e -f '%p %s\\n'").matches(of: /(\d) \{oops/).map(\.1).sorted() == [
        "0", "1", "2", "3",
      ])
    try wait(for: "transfers", toShow: #""user":"bo""#)
    #expect(try get("transfers").ranges(of: "cents").count == 2)
    #expect(try get("payments") == #"{"Ana Lee":\#(cents),"bo":5}"# + "\n")

    func lag(of group: String) throws -> String {
      try shell("\(kcat) -C -t orders -p 0 -e -o stored -X auto.offset.reset=earliest -X group.id=\(group)")
    }
    #expect(try LabProcess.waitUntil(seconds: 60) { try lag(of: "payments").isEmpty })
    #expect(try lab("cluster", "kill", "payments").status == 0)
    #expect(try shell("\(kcat) -G audit -e -X auto.offset.reset=earliest orders").contains("{oops"))
    try shell("echo last | \(kcat) -P -t orders -p 0")
    #expect(try ["payments", "payments", "audit", "audit"].map(lag) == ["last\n", "last\n", "last\n", ""])
  }

  @Test func `Python's clients produce, subscribe, commit, resume and rebalance`() throws {
    let (debian, current) = ("/usr/bin/python3", ".build/python-tools/bin/python")
    // They run together, because each mostly waits for its next heartbeat.
    let runs = [
      (debian, "inspect"), (debian, "kafka-python"), (current, "kafka-python"), (current, "confluent-kafka"),
    ]
    let results = try runs.map { python, mode in
      try LabProcess(
        ["200", python, "Tests/kafka_client.py", "127.0.0.1:\(port + 9)", mode], in: LabProcess.repository,
        executable: URL(fileURLWithPath: "/usr/bin/timeout"))
    }.map { $0.wait() }
    #expect(
      results[0].output == """
        topics ['orders', 'returns']
        produced [0, 1, 2]
        consumed [(1, None, 'two'), (2, None, '셋')]
        committed 3 {'returns': 3}
        join GroupAuthorizationFailedError
        after a commit 3
        described Stable ['me']
        listed True
        create UnsupportedVersionError

        """, "\(results[0].errors)")
    for (run, result) in zip(runs, results).dropFirst() {
      #expect(
        result.output == """
          consumed one one one one
          resumed two two two two
          shared [0, 1, 2, 3]
          took over three three four four four four

          """, "\(run): \(result.errors)")
    }
  }

  @Test func `The notes' chaos command names services, and writes a history`() throws {
    #expect(
      try lab("cluster", "status").output.contains(
        /(?s)n3 +orders.*n4 +provider.*n5 +payments.*n6 +inventory/))
    #expect(try lab("cluster", "restart", "payments").output == "n5 restarts\n")
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("lab-\(UUID()).edn")
    let result = try lab(
      "chaos", "--target-services=user-service,order-service,payment-service", "--interval=2s",
      "--duration=7s", "--history", file.path)
    #expect(
      result.status == 0 && !result.output.contains(/monkey.* n[146]/), "\(result.output)\(result.errors)")
    #expect(
      try String(contentsOf: file, encoding: .utf8).contains(
        /(?s):ok, :process \d+, :f :order.*:nemesis, :f :stop-fault/))
  }
}
