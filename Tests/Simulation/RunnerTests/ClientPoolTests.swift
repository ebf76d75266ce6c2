import LabKit
import Runner
import Testing
import Workloads

@Suite("The client pool")
struct ClientPoolTests {
  private final class Proposers: Workload {
    let pool: ClientPool<String>
    var log: [String] = []

    init(clients: Int) throws {
      pool = ClientPool(.ofToys(), clients: clients, timeoutMilliseconds: 100)
      try start()
    }

    func send(_ name: String, to node: Int, by client: Int?) {
      pool.send(RaftRequest.propose(Command(id: 1)), to: node, by: client, name)
    }

    func begin(_ client: Int) {
      pool.rest(client, milliseconds: 50...50)
      send("c\(client) at \(trial.nowMilliseconds)", to: client + 1, by: client)
    }

    func take(_ reply: RaftReply, at microseconds: Int, to request: SentRequest<String>) {
      log.append("replied: " + request.details)
    }

    func lose(_ request: SentRequest<String>) { log.append("lost: " + request.details) }

    func timeOut(_ request: SentRequest<String>) { log.append("overdue: " + request.details) }

    /// What happens to the requests within a time.
    func events(after milliseconds: Int) throws -> [String] {
      log = []
      try trial.advance(milliseconds: milliseconds)
      try hear()
      return log
    }
  }

  @Test func `A client sends again only after its reply and its rest`() throws {
    let clients = try Proposers(clients: 2)
    clients.trial.command(.pause(node: 2))
    try clients.work(milliseconds: 90)
    #expect(clients.log == ["replied: c0 at 1", "replied: c0 at 51"])
    #expect(clients.pool.inFlight.map(\.details) == ["c1 at 1"])
  }

  @Test func `An overdue request stays in flight, and one whose node restarted is lost`() throws {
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
    #expect(try clients.events(after: 1) == ["lost: to n1", "replied: to n2"])
    #expect(try clients.events(after: 500) == [])
  }

  @Test func `A client waits for its last request only, and a scenario for all of its own`() throws {
    let clients = try Proposers(clients: 1)
    for name in ["first", "second"] {
      clients.send("client's " + name, to: 1, by: 0)
      clients.send("scenario's " + name, to: 1, by: nil)
    }
    try clients.drain()
    #expect(
      clients.log == ["client's second", "scenario's first", "scenario's second"].map { "replied: " + $0 })
  }

  @Test(arguments: [(false, ["c0", "c1"]), (true, ["c1", "c0"])])
  func `Replies come by client, or by time`(ordersByReplyTime: Bool, order: [String]) throws {
    let clients = try Proposers(clients: 2)
    clients.pool.ordersByReplyTime = ordersByReplyTime
    clients.trial.command(.pause(node: 1))
    for client in 0...1 { clients.send("c\(client)", to: client + 1, by: client) }
    try clients.trial.advance(milliseconds: 5)
    clients.trial.command(.resume(node: 1))
    #expect(try clients.events(after: 1) == order.map { "replied: " + $0 })
  }
}
