import Archives
import Foundation
import HTTPSupport
import NIOCore
import NIOHTTP1
import NIOPosix
import Submissions
import TestSupport
import Testing
import WorkshopAPI

/// `lab serve` on a free port of loopback, in an instructor's folder. It is killed when this is released.
final class RunningWorkshop {
  let term: Term
  private(set) var process: LabProcess
  private(set) var client: WorkshopRequests
  /// What it printed when it started.
  private(set) var greeting: String
  private let options: [String]

  var url: String { "http://127.0.0.1:\(client.port)" }
  var boardToken: String { String(greeting.firstMatch(of: /\/board#(\w+)/)?.1 ?? "") }
  var projectorToken: String { String(greeting.firstMatch(of: /\/projector#(\w+)/)?.1 ?? "") }

  /// - Parameter options: By default it grades nothing, and so needs no sandbox.
  init(_ term: Term, options: [String] = ["--jobs", "0"]) throws {
    (self.term, self.options) = (term, options)
    (process, client, greeting) = try Self.start(in: term, port: 0, options)
  }

  deinit { kill() }

  func kill() {
    guard process.isRunning else { return }
    process.signal(SIGKILL)
    _ = process.wait()
  }

  /// Kills it, and starts it again on the same port.
  func restart() throws {
    kill()
    (process, client, greeting) = try Self.start(in: term, port: client.port, options)
  }

  private static func start(in term: Term, port: Int, _ options: [String]) throws -> (
    LabProcess, WorkshopRequests, String
  ) {
    // With this signal ignored, a limit on the size of files acts like a full disk.
    let launcher = ["/bin/sh", "-c", #"trap '' XFSZ; exec "$@""#, "sh"]
    let process = try LabProcess(
      ["serve", "--port", "\(port)"] + options, in: term.folder, launcher: launcher)
    _ = LabProcess.waitUntil(seconds: 120) { process.errorsSoFar.contains("Ctrl-C") || !process.isRunning }
    let port = try #require(
      process.outputSoFar.firstMatch(of: /:(\d+)\/board/).flatMap { Int($0.1) }, "\(process.errorsSoFar)")
    return (process, WorkshopRequests(port: port), process.outputSoFar)
  }

  func code(of student: String) throws -> String {
    let line = try term.read("join-codes.csv").split(whereSeparator: \.isNewline).first {
      $0.hasPrefix(student + ",")
    }
    return String(try #require(line).suffix(11))
  }

  /// Joins without a course folder, and returns the token.
  func token(of student: String) throws -> String {
    let request = JoinRequest(code: try code(of: student), name: nil)
    return try client.send(.join, body: JSONEncoder().encode(request)).decoded(Admission.self).token
  }

  /// The board's rows, in its order.
  func rows() throws -> [[String: Any]] {
    try #require(try client.send(.board, token: boardToken).json["participants"] as? [[String: Any]])
  }

  func row(of student: String) throws -> [String: Any] {
    try rows().first { $0["id"] as? String == student } ?? [:]
  }

  /// Runs a `lab` command line in a participant's folder, expects an exit status, and returns all that it printed.
  @discardableResult func lab(
    _ arguments: String..., in folder: URL, status: Int32 = 0,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let result = try LabProcess(arguments, in: folder).wait()
    #expect(
      result.status == status, "\(arguments): \(result.errors)\(result.output)",
      sourceLocation: sourceLocation)
    return result.errors + result.output
  }

  /// Answers the questions that `lab submit` asks.
  static func fillInForm(of week: String, in folder: URL) throws {
    try "## Collaborators\nnone\n## Tools used\nnone\n## Hours\n1\n"
      .write(to: folder.appendingPathComponent("\(week)/SUBMISSION.md"), atomically: true, encoding: .utf8)
  }

  /// An archive of week 1 whose code `Term.grade` understands.
  static func archive(_ code: String, form: String = "") -> Data {
    var tar = TarWriter()
    tar.add("week1/Sources/Raft/Code.swift", Data("// \(code)".utf8))
    tar.add("week1/SUBMISSION.md", Data(form.utf8))
    return Zlib.compress(tar.finished(), as: .gzip)
  }
}

/// Sends requests as `lab` does, each on a new connection.
struct WorkshopRequests: Sendable {
  struct Response {
    let status: Int
    let body: Data

    var text: String { String(decoding: body, as: UTF8.self) }
    var json: [String: Any] { (try? JSONSerialization.jsonObject(with: body)) as? [String: Any] ?? [:] }

    func decoded<Message: Decodable>(_ type: Message.Type) throws -> Message {
      try JSONDecoder().decode(type, from: body)
    }
  }

  let port: Int

  @discardableResult func send(
    _ route: Route, _ query: String = "", token: String? = nil, body: Data = Data(),
    headers: HTTPHeaders = [:]
  ) throws -> Response {
    var headers = headers
    if let token { headers.add(name: "Authorization", value: "Bearer " + token) }
    if !headers.contains(name: WorkshopProtocol.header) {
      headers.add(name: WorkshopProtocol.header, value: "\(WorkshopProtocol.version)")
    }
    let client = try WebClient.connect(port: port, on: MultiThreadedEventLoopGroup.singleton.next()).wait()
    defer { client.close() }
    let answer = try client.ask(
      HTTPMethod(rawValue: route.method), route.path + query, headers: headers, body: Array(body)
    )
    .wait()
    return Response(status: answer.status, body: Data(answer.body))
  }
}
