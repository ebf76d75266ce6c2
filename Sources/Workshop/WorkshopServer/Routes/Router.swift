import Dispatch
import Foundation
import HTTPSupport
import Localization
import NIOHTTP1
import WorkshopAPI

/// Checks who sent a request, and passes it to its route.
struct Router: Sendable {
  private let classroom: Classroom
  private let admissions: Admissions
  private let boards: BoardRoutes
  private let results: ResultRoutes
  private let questions: QuestionRoutes

  // Every route blocks on a database. With a queue per kind, a rush of submissions does not delay reports or the board.
  private let quickQueue: DispatchQueue = DispatchQueue(label: "quick")
  private let uploadQueue: DispatchQueue = DispatchQueue(label: "uploads")
  private let receiptQueue: DispatchQueue = DispatchQueue(label: "receipts")
  private let sharingQueue: DispatchQueue = DispatchQueue(label: "sharing")
  private let boardQueue: DispatchQueue = DispatchQueue(label: "board")
  private let gradebookQueue: DispatchQueue = DispatchQueue(label: "gradebook")

  init(_ classroom: Classroom, gradesUploads: Bool, language: String) throws {
    self.classroom = classroom
    admissions = Admissions(classroom)
    boards = try BoardRoutes(classroom, gradesUploads: gradesUploads, language: language)
    results = ResultRoutes(classroom)
    questions = QuestionRoutes(store: classroom.store, language: language)
  }

  func answer(_ request: WebRequest) async -> WebResponse {
    // Taken first, so that waiting in a queue makes no submission late.
    let arrival = Date()
    let routes = Route.allCases.filter { $0.path == request.path }
    guard let route = routes.first(where: { $0.method == request.method.rawValue }) else {
      return routes.isEmpty
        ? WebResponse(.notFound) : .notAllowed(routes.map(\.method).joined(separator: ", "))
    }
    let queue =
      switch route {
      case .submit: uploadQueue
      case .receipt, .submission: receiptQueue
      case .share, .sharedWork, .sharedDiagram: sharingQueue
      case .board, .room: boardQueue
      case .results, .feedback, .join: gradebookQueue
      default: quickQueue
      }
    return await withCheckedContinuation { continuation in
      queue.async { continuation.resume(returning: response(to: request, on: route, at: arrival)) }
    }
  }

  private func response(to request: WebRequest, on route: Route, at time: Date) -> WebResponse {
    do {
      let response = try perform(request, on: route, at: time)
      classroom.warnings.remove(.request(route.rawValue))
      return response
    } catch let refusal as Refusal {
      logRefusal(of: request, at: time, reason: refusal.message.english)
      return WebResponse(refusal)
    } catch {
      logRefusal(of: request, at: time, reason: Text(describing: error).english)
      // The cause may name the instructor's files, so participants do not get it.
      classroom.warnings.add(.request(route.rawValue), error, "Participants are told to try again.")
      return WebResponse(.cannotStore)
    }
  }

  /// Takes note of a request that the web server refused for its size.
  func noteOversized(_ request: WebRequest) {
    let arrival = Date()
    uploadQueue.async { logRefusal(of: request, at: arrival, reason: "the archive is larger than 1 MiB") }
  }

  /// Logs a request if it is a participant's upload.
  private func logRefusal(of request: WebRequest, at time: Date, reason: String) {
    guard request.path == Route.submit.path, let token = request.token,
      let participant = try? classroom.store.participant(withToken: token)
    else { return }
    classroom.logRefusal(
      of: (try? request.parameter("work")) ?? "", from: participant.student, at: time, reason: reason)
  }

  private func perform(_ request: WebRequest, on route: Route, at time: Date) throws -> WebResponse {
    let store = classroom.store
    switch route {
    case .home: return .text("This is a workshop's server. To join it, type: lab join ADDRESS CODE\n")
    case .boardPage: return boards.page(isProjector: false)
    case .projectorPage: return boards.page(isProjector: true)
    case .join:
      try request.requireSameProtocol()
      return .json(try admissions.admit(request, at: time))
    case .progress:
      let participant = try participant(of: request)
      try store.record(request.decoded(ProgressReport.self), of: participant, at: time)
      var updates = classroom.updates(for: participant.student)
      updates.replyMilliseconds = try store.replies(to: participant.student, limit: 1).last?.sentMilliseconds
      return .json(updates)
    case .raiseHand:
      let participant = try participant(of: request)
      try store.raiseHand(
        of: participant, question: request.decoded(Question.self).text.asOneLine(), at: time)
      return .done
    case .lowerHand:
      try store.lowerHand(of: participant(of: request).student)
      return .done
    case .share:
      try questions.share(request, from: participant(of: request), at: time)
      return .done
    case .replies: return .json(try questions.replies(to: participant(of: request).student))
    case .submit:
      let participant = try participant(of: request)
      return .json(
        try classroom.receive(Data(request.body), from: participant, for: request.parameter("work"), at: time)
      )
    case .receipt: return .json(try ReceiptDetails(of: ownUpload(in: request), in: classroom))
    case .submission:
      guard let archive = try classroom.folder.archive(of: ownUpload(in: request)) else {
        throw Refusal.notFound
      }
      return WebResponse(.ok, "application/gzip", Array(archive))
    case .results:
      let participant = try participant(of: request)
      return .json(
        try Language.using(request.translator) { try results.results(of: participant) }, texts: .templates)
    case .feedback:
      let (participant, work) = try (participant(of: request), request.parameter("work"))
      return .json(try Language.using(request.translator) { try results.pages(of: participant, for: work) })
    case .catchUp:
      _ = try participant(of: request)
      guard let file = classroom.folder.catchUpFiles()[try request.parameter("name")] else {
        throw Refusal.notFound
      }
      return WebResponse(.ok, "application/gzip", Array(file))
    case .board:
      try requireStaff(request)
      return try boards.board(at: time)
    case .helped:
      try requireStaff(request)
      try store.lowerHand(of: request.parameter("student"))
      return .done
    case .take:
      try requireStaff(request)
      try questions.take(request)
      return .done
    case .release:
      try requireStaff(request)
      try store.releaseQuestion(of: request.parameter("student"))
      return .done
    case .reply:
      try requireStaff(request)
      try questions.reply(request, at: time)
      return .done
    case .sharedWork:
      try requireStaff(request)
      return try questions.details(of: request.parameter("student"))
    case .sharedDiagram:
      try requireStaff(request)
      return try questions.diagram(of: request.parameter("student"))
    case .room:
      let tokens = try classroom.folder.pageTokens()
      try require(request, hasOneOf: [tokens.board, tokens.projector])
      return try boards.room(at: time)
    }
  }

  /// The upload that a request names, if it is the sender's.
  private func ownUpload(in request: WebRequest) throws -> Upload {
    let uploads = try classroom.store.uploads(of: participant(of: request).student)
    let number = Int64(try request.parameter("number"))
    guard let upload = uploads.first(where: { $0.receipt.number == number }) else {
      throw Refusal.noSuchReceipt
    }
    return upload
  }

  /// The sender. A student who was removed from the class is not one.
  private func participant(of request: WebRequest) throws -> Participant {
    guard let token = request.token, let participant = try classroom.store.participant(withToken: token),
      classroom.state.students[participant.student] != nil
    else { throw Refusal.notJoined }
    try request.requireSameProtocol()
    return participant
  }

  private func requireStaff(_ request: WebRequest) throws {
    try require(request, hasOneOf: [classroom.folder.pageTokens().board])
  }

  /// Hashes are compared, so that the time of the comparison tells nothing about a token.
  private func require(_ request: WebRequest, hasOneOf tokens: [String]) throws {
    guard let token = request.token, tokens.map(Secrets.hash).contains(Secrets.hash(token)) else {
      throw Refusal.notInstructor
    }
  }
}
