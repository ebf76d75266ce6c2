import LabKit
import Runner
import Testing
import Workloads

@Suite("The client pool")
struct ClientPoolTests {
  private final class Log: ReplyChecker {
    let trial: Trial
    var lines: [String] = []

    init(_ trial: Trial) { self.trial = trial }

    func check(_ reply: RaftReply, to attempt: Attempt<String>) {
      lines.append((attempt.isLate ? "late: " : "replied: ") + attempt.details)
    }

    func check(overdue attempt: Attempt<String>) { lines.append("overdue: " + attempt.details) }
  }

  private final class Proposers: ClientWorkload {
    static let request = RaftRequest.propose(Command(id: 1))
    let pool: ClientPool<String>
    let checker: Log
    /// Where an interrupted operation goes next; nil to give up.
    var fallback: Int?

    init(clients: Int, order: ClientPool<String>.EventOrder = .byClient) throws {
      pool = ClientPool(.ofToys(), clients: clients, timeoutMilliseconds: 100, order: order)
      checker = Log(pool.trial)
      try start()
    }

    @discardableResult
    func send(_ name: String, to node: Int, by client: Int?) -> ClientOperation<String> {
      pool.begin(name, sending: Self.request, to: node, by: client)
    }

    func takeTurn(_ client: Int) {
      pool.rest(client, milliseconds: 50...50)
      send("c\(client) at \(trial.nowMilliseconds)", to: client + 1, by: client)
    }

    func retry(interrupted operation: ClientOperation<String>) {
      checker.lines.append("interrupted: " + operation.details)
      guard let fallback else { return pool.close(operation) }
      pool.send(Self.request, to: fallback, for: operation)
    }

    /// What happens to the requests within a time.
    func events(after milliseconds: Int) throws -> [String] {
      checker.lines = []
      try trial.advance(milliseconds: milliseconds)
      try handleEvents()
      return checker.lines
    }
  }

  @Test func `A client sends again only after its reply and its rest`() throws {
    let clients = try Proposers(clients: 2)
    clients.trial.command(.pause(node: 2))
    try clients.work(milliseconds: 90)
    #expect(clients.checker.lines == ["replied: c0 at 1", "replied: c0 at 51"])
    #expect(clients.pool.openOperations.map(\.details) == ["c1 at 1"])
  }

  @Test func `An overdue operation stays open, and one whose node restarted is interrupted`() throws {
    let clients = try Proposers(clients: 2)
    for node in 1...2 {
      clients.trial.command(.pause(node: node))
      clients.send("to n\(node)", to: node, by: node - 1)
    }
    #expect(try clients.events(after: 100) == [])
    #expect(try clients.events(after: 1) == ["overdue: to n1", "overdue: to n2"])
    clients.trial.crash(1)
    clients.trial.boot(1)
    clients.trial.command(.resume(node: 2))
    #expect(try clients.events(after: 1) == ["interrupted: to n1", "replied: to n2"])
    #expect(try clients.events(after: 500) == [])
  }

  @Test func `A retry is another attempt at the same operation`() throws {
    let clients = try Proposers(clients: 1)
    clients.fallback = 2
    clients.trial.crash(1)
    let operation = clients.send("write", to: 1, by: 0)
    #expect(try clients.events(after: 1) == ["interrupted: write"])
    #expect(try clients.events(after: 1) == ["replied: write"])
    #expect(operation.attempts.map(\.node) == [1, 2])
    #expect(operation.answeredAttempt?.node == 2)
  }

  @Test func `A reply to the attempt from before a restart ends the operation`() throws {
    let clients = try Proposers(clients: 1)
    clients.fallback = 2
    clients.trial.crash(2)
    let operation = clients.pool.open("write", by: 0)
    clients.pool.send(Proposers.request, to: 1, for: operation, afterMicroseconds: 5_000)
    clients.trial.crash(1)
    clients.trial.boot(1)
    #expect(try clients.events(after: 1) == ["interrupted: write"])
    #expect(try clients.events(after: 10).last == "replied: write")
    #expect(operation.answeredAttempt?.node == 1)
  }

  @Test func `The checker gets the reply to an operation that its client has given up`() throws {
    let clients = try Proposers(clients: 1)
    clients.trial.command(.pause(node: 1))
    let first = clients.send("first", to: 1, by: 0)
    clients.send("second", to: 2, by: 0)
    #expect(try clients.events(after: 10) == ["replied: second"])
    clients.trial.command(.resume(node: 1))
    #expect(try clients.events(after: 1) == ["late: first"])
    #expect(first.answeredAttempt == nil)
  }

  @Test func `Only the first reply to an operation is used, and the others are late`() throws {
    let clients = try Proposers(clients: 1)
    let operation = clients.send("write", to: 1, by: 0)
    clients.pool.send(Proposers.request, to: 2, for: operation, afterMicroseconds: 500)
    #expect(try clients.events(after: 1) == ["replied: write", "late: write"])
  }

  @Test(arguments: [false, true])
  func `Replies come in the order of the clients or of their times`(isByTime: Bool) throws {
    let clients = try Proposers(clients: 2, order: isByTime ? .byReplyTime : .byClient)
    clients.pool.send(Proposers.request, to: 1, for: clients.pool.open("slow", by: 0), afterMicroseconds: 500)
    clients.send("quick", to: 2, by: 1)
    let byClient = ["replied: slow", "replied: quick"]
    #expect(try clients.events(after: 1) == (isByTime ? byClient.reversed() : byClient))
  }
}
