import Foundation
import TestSupport
import Testing

@Suite("lab check-history")
struct CheckHistoryTests {
  private static let write =
    "INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\n"
  private static let read = "INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\t"

  private static let end = "INFO  jepsen.util - 3\t:ok\t:write\t1\n"

  private func folder(_ files: [String: String]) throws -> URL {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-history-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    for (name, text) in files {
      try Data(text.utf8).write(to: folder.appendingPathComponent(name))
    }
    return folder
  }

  @Test("says Ok or Illegal of each file, and leaves with 1 if one is Illegal")
  func verdicts() throws {
    let folder = try folder([
      "good.log": Self.write + Self.read + "1\n", "bad.log": Self.write + Self.read + "2\n",
    ])
    let good = try LabProcess(["check-history", "good.log", "--model", "register"], in: folder).wait()
    #expect(good.status == 0)
    #expect(good.output == "good.log\tOk\n")
    let both = try LabProcess(["check-history", "bad.log", "good.log", "--model", "register"], in: folder)
      .wait()
    #expect(both.status == 1)
    #expect(both.output == "bad.log\tIllegal\ngood.log\tOk\n")
    #expect(both.errors.contains("bad.log: Linearizability: ") && both.errors.contains("read → 2"))
  }

  @Test("reads the other formats, and adds nanoseconds when asked for the time")
  func formatsAndTime() throws {
    let folder = try folder([
      "a.txt": "{:process 0, :type :invoke, :f :get, :key \"x\", :value nil}\n",
      "b.json": """
      {"history": 1, "model": "queue"}
      {"id": 0, "client": 1, "call": 0, "return": 9, "operation": "dequeue", "outcome": "ok", "answer": null}
      """,
    ])
    let store = try LabProcess(["check-history", "a.txt", "--model", "kv", "--time"], in: folder).wait()
    #expect(store.status == 0)
    let fields = store.output.dropLast().split(separator: "\t")
    #expect(fields.count == 3 && fields[0] == "a.txt" && fields[1] == "Ok" && Int(fields[2]) != nil)
    let queue = try LabProcess(["check-history", "b.json", "--model", "queue"], in: folder).wait()
    #expect(queue.output == "b.json\tOk\n")
  }

  @Test("names the weaker promises that were kept, and judges by one of them if asked")
  func weakerPromises() throws {
    let folder = try folder([
      "a.jsonl": """
      {"history": 1, "model": "kv"}
      {"id": 0, "client": 1, "call": 0, "return": 9, "operation": "put", "key": "x", "value": "1", "outcome": "ok"}
      {"id": 1, "client": 1, "call": 10, "return": 19, "operation": "get", "key": "x", "outcome": "ok", "answer": null}
      """
    ])
    let command = ["check-history", "a.jsonl", "--model", "kv"]
    let strict = try LabProcess(command, in: folder).wait()
    #expect(strict.status == 1 && strict.output == "a.jsonl\tIllegal\n")
    #expect(strict.errors.hasSuffix("a.jsonl: weaker guarantees that hold: monotonic-reads\n"))
    let kept = try LabProcess(command + ["--consistency", "monotonic-reads"], in: folder).wait()
    #expect(kept.status == 0 && kept.output == "a.jsonl\tOk\n")
    let broken = try LabProcess(command + ["--consistency", "read-your-writes"], in: folder).wait()
    #expect(broken.status == 1 && broken.errors.hasPrefix("a.jsonl: Read your writes: T1 came after T0"))
  }

  @Test func `It detects the model, checks isolation levels, and draws a violation`() throws {
    let transactions =
      "0 :invoke :txn [[:w \"<b>\" 1]]\n0 :ok :txn [[:w \"<b>\" 1]]\n1 :invoke :txn [[:r \"<b>\" nil]]\n1 :ok :txn [[:r \"<b>\" nil]]"
    let folder = try folder(["stale.txt": transactions, "bad.log": Self.write + Self.read + "2\n"])
    for (file, words) in [("stale.txt", "T3: read(&lt;b&gt;) → nil"), ("bad.log", "read → 2")] {
      #expect(try LabProcess.run("check-history", file, "--html", "page.html", in: folder).status == 1)
      let page = try String(contentsOf: folder.appendingPathComponent("page.html"), encoding: .utf8)
      #expect(page.contains("<svg") && page.contains(words) && !page.contains("<b>"), "\(page.suffix(2_000))")
    }
    #expect(
      try LabProcess.run("check-history", "stale.txt", "--isolation", "serializable", in: folder).status == 0)
    for options in [
      ["--isolation", "serializable"], ["--html", "bad.log"], ["--html", "no/page.html"],
      ["--model", "list-append"],
    ] {
      #expect(try LabProcess(["check-history", "bad.log"] + options, in: folder).wait().status == 64)
    }
  }

  @Test(arguments: [
    ("bank.json", 1), ("bank.json --allow-negative-balances", 0),
    ("bank.json --allow-negative-balances --total-amount 8", 1),
    ("bank.json --consistency causal", 64), ("set.txt --model set-full", 0),
    ("set.txt --model set-full --consistency linearizable", 1), ("set.txt --total-amount 8", 64), (".", 64),
  ])
  func `A workload takes its own options`(arguments: String, status: Int) throws {
    let folder = try folder([
      "bank.json": #"[{"type": "ok", "f": "read", "value": {"0": 10, "1": -1}}]"#,
      "set.txt": "0 :ok :add 1\n0 :invoke :read nil\n0 :ok :read []\n0 :invoke :read nil\n0 :ok :read [1]",
    ])
    #expect(
      try LabProcess(["check-history"] + arguments.components(separatedBy: " "), in: folder).wait().status
        == status)
  }

  @Test(arguments: [
    ("stale.txt", 1, "T5 read 7 = 3, which T1 wrote, but T3 must have overwritten it"),
    ("stale.txt --isolation serializable", 0, ""),
    ("stale.txt --consistency convergent", 1, "causality violation"),
    ("future.txt --isolation read-committed", 1, "future read"),
    ("counter.txt", 1, "add --final-reads"), ("counter.txt --final-reads", 0, ""),
    ("bank.txt", 1, "name all accounts with --accounts"), ("bank.txt --accounts a,b", 0, ""),
    ("bank.txt --accounts b", 1, "not one of the bank's accounts"),
    ("bank.txt --accounts 0-7", 64, "with commas between them"),
    ("bank.txt --final-reads", 64, "--final-reads does not apply"),
    ("counter.txt --accounts a", 64, "--accounts does not apply"),
  ])
  func `A verdict or an error says what is wrong, and which option helps`(
    arguments: String, status: Int, message: String
  ) throws {
    func operations(_ operations: String...) -> String {
      operations.map { "4 :invoke \($0)\n4 :ok \($0)\n" }.joined()
    }
    let folder = try folder([
      "stale.txt": operations(":txn [[:w 7 3]]", ":txn [[:w 7 4]]", ":txn [[:r 7 3]]"),
      "future.txt": operations(":txn [[:r 7 [:a]] [:append 7 :a]]"),
      "counter.txt": operations(":add 5", ":add 1", ":read 1", ":read 6"),
      "bank.txt": operations(":read {:a 6}", ":read {:a 6 :b 0}"),
    ])
    let result = try LabProcess(["check-history"] + arguments.components(separatedBy: " "), in: folder).wait()
    #expect(result.status == status)
    #expect(message.isEmpty ? result.errors.isEmpty : result.errors.contains(message), "\(result.errors)")
  }

  @Test("says what is wrong with a file that holds no history, judges the others, and leaves with 64")
  func badFile() throws {
    let folder = try folder(["good.log": Self.write, "bad.log": Self.end + Self.write])
    let said = try LabProcess(
      ["check-history", "bad.log", "no.log", "good.log", "--model", "register", "--format", "etcd"],
      in: folder
    ).wait()
    #expect(said.status == 64)
    #expect(said.output == "good.log\tOk\n")
    #expect(said.errors.contains("lab: bad.log:1: client 3's :write 1 ended"))
    #expect(said.errors.contains("lab: cannot read no.log"))
  }
}
