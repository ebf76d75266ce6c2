import Checkers

extension Requirement {
  /// What week 0 requires.
  static let cafe: [Requirement] = [everyRequestAnswered, matchingReply, processedOnce, ordersListed]

  static let everyRequestAnswered: Requirement = Requirement(
    "no-progress-a-request-gets-no-reply", stage: "0A", kind: .progress,
    title: "No progress: a request gets no reply",
    sentence: """
      Once the link works and the server is up, the client replies to every request, with the reply that \
      belongs to it.
      """)

  static let matchingReply: Requirement = Requirement(
    "the-reply-matches-the-request", stage: "0A", title: "The reply matches the request",
    sentence: """
      An echo returns the same text. A confirmation has the position of its own order in the list of the \
      server.
      """)

  static let processedOnce: Requirement = Requirement(
    "each-order-is-processed-once", stage: "0C", title: "Each order is processed once",
    sentence: """
      The server processes each order exactly once, however often it is sent, and remembers it after a \
      crash.
      """)

  static let ordersListed: Requirement = Requirement(
    "the-server-lists-its-orders", stage: "0C", kind: .progress,
    title: "No progress: a request gets no reply",
    heading: "No progress: the server does not list its orders",
    sentence: "The server replies to a request for its list of orders, also after a restart.")
}
