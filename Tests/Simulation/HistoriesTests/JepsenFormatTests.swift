import Checkers
import Foundation
import Histories
import TestSupport
import Testing

@Suite("Jepsen's files")
struct JepsenFormatTests {
  /// Process, type, function and value.
  private typealias Event = (process: Int, type: String, function: String, value: String)

  struct Generator: RandomNumberGenerator {
    var state: UInt64

    mutating func next() -> UInt64 {
      state &+= 0x9E37_79B9_7F4A_7C15
      let mixed = (state ^ (state >> 30)) &* 0xBF58_476D_1CE4_E5B9
      return mixed ^ (mixed >> 27)
    }
  }

  private func read(_ text: String, model: HistoryModel? = nil) throws -> RecordedHistory {
    try RecordedHistory(text, named: "h", model: model)
  }

  private func problem(_ text: String) -> String? {
    #expect(throws: HistoryFileError.self) { try read(text) }?.description
  }

  /// The events in each of the ways that Jepsen and its users write them.
  private func files(_ events: [Event]) -> [String] {
    let error =
      #"[:timeout "a ] \" ;" {:at #inst "2026-10-05", :cause #object[Foo 0x1f "x"]} #{1.5 \) ##Inf}]"#
    let maps = events.map {
      "{:type :\($0.type), :f :\($0.function), :value \($0.value), :time 12N, :process \($0.process), :error \(error)}"
    }
    let lines = events.map {
      "\($0.process)\t:\($0.type)\t:\($0.function)\t\($0.value)"
        + ($0.type == "info" ? "\tit said: \"no" : "")
    }
    let nemesis = "{:process :nemesis, :type :info, :f :start, :value [:isolated {\"n1\" #{\"n2\"}}]}"
    let objects = events.map {
      let value = $0.value.replacing(" ", with: ", ").replacing("nil", with: "null").replacing(/:(\w+)/) {
        "\"\($0.1)\""
      }
      return
        #"{"value": \#(value), "type":"\#($0.type)","f" : "\#($0.function)","process":\#($0.process),"x":[1e3,"\/"]}"#
    }
    return [
      maps.joined(separator: "\n\(nemesis)\n"), "\u{FEFF}" + maps.joined(separator: "\r\n"),
      "[\(maps.joined())]", "[\(objects.joined(separator: ","))]",
      objects.joined(separator: "\n{\"process\":\"nemesis\"}\n"),
      "; a comment [\n(" + maps.map { $0.replacing(", :", with: " ; why\n #_ 1 :") }.joined(separator: "\n ")
        + "\n)\n",
      maps.map { "#jepsen.history.Op" + $0 }.joined(separator: "\n"),
      lines.joined(separator: "\n:nemesis\t:info\t:start\tnil\n"),
      lines.joined(separator: "\r").replacing("\t", with: "   "),
      lines.map { "INFO  jepsen.util - \($0)\n\tat jepsen.util$timeout.invoke(util.clj:3)\n" }.joined(),
      lines.map { "2026-10-05 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.print: \($0)\r\n" }.joined(),
      lines.map { "[main] INFO [2026-10-05 10:00:00,001] jepsen worker 0 - jepsen.util \($0)\n" }.joined(),
    ]
  }

  /// What a history says apart from its times: each operation, and how many had been called when it returned.
  private func shape<Input, Output>(_ history: History<Input, Output>) -> [String] {
    history.operations.map { operation in
      "\(operation.input) \(operation.outcome) \(history.operations.count { $0.call <= operation.return ?? .max })"
    }
  }

  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `A random history reads back from every format`(seed: UInt64) throws {
    var random = Generator(state: seed)
    var (events, operations) = ([Event](), [Checkers.Operation<RegisterInput, RegisterOutput>]())
    var (processes, open) = (Array(0..<4), [Int: (index: Int, event: Event)]())
    for time in 0..<60 {
      let worker = Int.random(in: 0..<4, using: &random)
      let (first, second) = (Int.random(in: -3...3, using: &random), Int.random(in: 0...3, using: &random))
      guard case (let index, var event)? = open.removeValue(forKey: worker) else {
        let (input, function, value): (RegisterInput, String, String) =
          [
            (.read, "read", "nil"), (.write(first), "write", "\(first)"),
            (.compareAndSet(expected: first, new: second), "cas", "[\(first) \(second)]"),
          ][time % 3]
        events.append((processes[worker], "invoke", function, value))
        open[worker] = (operations.count, events[time])
        operations.append(.init(id: time, client: processes[worker], call: time, input: input))
        continue
      }
      event.type = ["ok", "ok", "fail", "info"][second]
      if event.type == "info" { processes[worker] += 4 } else { operations[index].return = time }
      if event.type == "fail" { operations[index].outcome = .failed }
      if event.type == "ok" {
        operations[index].outcome = .ok(
          ["read": .value(first), "cas": .swapped(true)][event.function] ?? .done)
        if event.function == "read" { event.value = "\(first)" }
      }
      events.append(event)
    }
    let expected = shape(try History(operations))
    for text in files(events) {
      guard case .register(let history) = try read(text) else { throw CancellationError() }
      #expect(shape(history) == expected, "\(text)")
    }
    // Under a key, the same events have the same verdict.
    for text in files(events.map { ($0.process, $0.type, $0.function, "[7 \($0.value)]") }) {
      let history = try read(text, model: .register)
      #expect(history.count == operations.count)
      #expect(
        (history.check() == .holds) == (try RecordedHistory.register(History(operations)).check() == .holds))
    }
  }

  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `What lab writes reads back with the same order and outcomes`(seed: UInt64) throws {
    var random = Generator(state: seed)
    var (now, operations) = ([0, 1, 2], [Checkers.Operation<KeyValueInput, KeyValueOutput>]())
    var written = [
      JepsenOperation(client: nil, "fault", .string("kills n1"), outcome: .unknown, microseconds: 5...50)
    ]
    for id in 0..<30 {
      let (client, text) = (id % 3, "\"한\\\n\(id)")
      let call = now[client] + 3 * Int.random(in: 1...4, using: &random)
      now[client] = call + 3 * Int.random(in: 1...4, using: &random)
      let (input, output): (KeyValueInput, KeyValueOutput) = [
        (.get("a b"), .value(nil)), (.get("c"), .value(text)), (.put("c", text), .done),
        (.delete("c"), .done),
        (.append("c", text), .done), (.compareAndSet("c", expected: nil, new: text), .swapped(true)),
      ][Int.random(in: 0..<6, using: &random)]
      let outcome: Outcome<KeyValueOutput> = [.ok(output), .ok(output), .failed, .unknown][
        Int.random(in: 0..<4, using: &random)]
      written.append(
        JepsenOperation(client: client, input, outcome: outcome, microseconds: call...now[client]))
      operations.append(
        .init(
          id: id, client: id, call: call, return: outcome == .unknown ? nil : now[client], input: input,
          outcome: outcome))
    }
    guard case .registers(let history, _) = try read(JepsenOperation.edn(of: written)) else {
      throw CancellationError()
    }
    #expect(shape(history) == shape(try History(operations)))
  }

  @Test(arguments: [1, 2, 7, 64])
  func `The size of the chunks does not matter`(size: Int) throws {
    let events: [Event] = ["1234567890123456789", "-12", "120", #""\ud83d\ude00한""#].flatMap {
      [(10, "invoke", "write", $0), (10, "ok", "write", $0)]
    }
    for text in files(events) {
      // The start of a file is read at once, to detect its format.
      let whole =
        text + String(repeating: " ", count: 66_000) + (text.utf8.contains(10) ? "\n" : "\r")
        + text.replacing("\u{FEFF}", with: "")
      var rest = Array(whole.utf8)[...]
      let history = try RecordedHistory(named: "h") {
        let chunk = rest.prefix(rest.startIndex == 0 ? 65_536 : size)
        rest = rest.dropFirst(chunk.count)
        return Array(chunk)
      }
      #expect(try history == read(whole) && history.count == 8)
    }
  }

  @Test func `Keys are independent, and a register can start with a value`() throws {
    let write: [Event] = [(0, "invoke", "write", "[1 5]"), (0, "ok", "write", "[1 5]")]
    func history(reading value: String) throws -> RecordedHistory {
      try read(files(write + [(1, "invoke", "read", "[2 nil]"), (1, "ok", "read", "[2 \(value)]")])[0])
    }
    #expect(try history(reading: "nil").check() == .holds)
    #expect(try history(reading: "5").check() != .holds)
    #expect(try history(reading: "5").starting(at: 5)?.check() == .holds)
    let single = try read("0 :invoke :read nil\n0 :ok :read 0")
    #expect(single.check() != .holds && single.starting(at: 0)?.check() == .holds)
  }

  @Test(arguments: [("append", HistoryModel.listAppend), ("w", .readWriteRegister)])
  func `Write skew is allowed by snapshot isolation, and is not serializable`(
    write: String, model: HistoryModel
  ) throws {
    let (first, second) = ("[[:r :x nil] [:\(write) :y 1]]", "[[:r :y nil] [:\(write) :x 1]]")
    let one = model == .listAppend ? "[1]" : "1"
    let events: [Event] = [
      (0, "invoke", "txn", first), (1, "invoke", "txn", second), (0, "ok", "txn", first),
      (1, "ok", "txn", second),
      (0, "invoke", "txn", "[[:r :x nil] [:r :y nil]]"), (0, "ok", "txn", "[[:r :x \(one)] [:r :y \(one)]]"),
      (1, "invoke", "txn", "[[:\(write) :x 2]]"), (1, "info", "txn", "nil"),
    ]
    for text in files(events) {
      let history = try read(text)
      #expect(history.model == model && history.levels(below: .serializable).first == .snapshotIsolation)
      guard case .violated(let violation) = history.check(isolation: .serializable) else {
        throw CancellationError()
      }
      #expect(history.operations(namedIn: violation).map(\.client) == [0, 1])
    }
  }

  @Test(arguments: ["[", "{:a ", "#{", "#_ ", "#tag "])
  func `Deep nesting is refused with its line`(opening: String) {
    let text = "{:process :nemesis}\n{:value " + String(repeating: opening, count: 1_000_000)
    #expect(problem(text)?.hasPrefix("h:2: expected at most 64 levels of nesting") == true)
  }

  @Test(arguments: [
    ("[{:process :nemesis}\n", "h:2: expected ] at the end of the history"),
    ("{:process 0\n:value [1)}", "h:2: expected ] to close what line 2 opens"),
    ("{:value \"a\n\n", "h:3: expected \" to close the string in line 1"),
    ("{:process}", "h:1: expected a value for each key"),
    ("0 :invoke :txn [[:append 1 nil]]", "h:1: expected [:append key value]"),
    ("0 :invoke :txn [[:w 1 1] [:w 1 1]]", "h: T1 wrote 1 to 1 twice"),
    ("0 :invoke :write [1 2]\n1 :invoke :write 3", "h:2: expected [key value]"),
    ("0 :invoke :txn [[:w 1 1]]\n0 :ok :txn [[:w 1 2]]", "h:2: expected the writes of its invocation"),
    ("a,b\n1,2\n", "h: expected operations"),
  ])
  func `A damaged file is refused with the reason`(text: String, reason: String) {
    #expect(problem(text)?.hasPrefix(reason) == true, "\(problem(text) ?? "")")
  }

  @Test func `The example of each format is detected, and is linearizable`() throws {
    let folder = LabProcess.repository.appendingPathComponent("Tests/Simulation/HistoriesTests/Formats")
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.path)
    #expect(names.count >= 6)
    for name in names {
      let history = try read(String(contentsOf: folder.appendingPathComponent(name), encoding: .utf8))
      #expect(history.count > 0 && history.check() == .holds, "\(name)")
    }
  }
}
