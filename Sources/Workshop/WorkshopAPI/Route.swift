/// Every request that `lab serve` answers. workshop-api.md in the manual describes them.
package enum Route: String, CaseIterable, Sendable {
  case home = "GET /"
  case boardPage = "GET /board"
  case projectorPage = "GET /projector"
  case join = "POST /api/join"
  case progress = "PUT /api/progress"
  case raiseHand = "PUT /api/hand"
  case lowerHand = "DELETE /api/hand"
  case share = "PUT /api/share"
  case replies = "GET /api/replies"
  case submit = "POST /api/submissions"
  case submission = "GET /api/submission"
  case receipt = "GET /api/receipt"
  case results = "GET /api/results"
  case feedback = "GET /api/feedback"
  case catchUp = "GET /api/catch-up"
  case board = "GET /api/board"
  case helped = "POST /api/helped"
  case take = "PUT /api/assistant"
  case release = "DELETE /api/assistant"
  case reply = "POST /api/reply"
  case sharedWork = "GET /api/shared"
  case sharedDiagram = "GET /api/shared-diagram"
  case room = "GET /api/room"

  /// The request's method.
  package var method: String { String(rawValue.prefix { $0 != " " }) }

  /// The request's path, with its leading slash.
  package var path: String { String(rawValue.drop { $0 != "/" }) }
}

/// What `lab` and the server must agree on.
package enum WorkshopProtocol {
  /// Rises when a client of the previous version could no longer work.
  package static let version: Int = 2
  /// The request header that has the client's version.
  package static let header: String = "Lab-Protocol"
  /// The size of the largest archive or shared question that the server takes.
  package static let maxUploadBytes: Int = 1 << 20
  /// The length of the longest name or question, in Unicode scalars.
  package static let maxTextLength: Int = 200
  /// The length of the longest reply, in Unicode scalars.
  package static let maxReplyLength: Int = 2_000
  /// How long an upload may take.
  package static let uploadSeconds: Int = 60
}
