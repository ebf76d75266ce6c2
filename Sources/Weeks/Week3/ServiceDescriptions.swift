import Runner

/// How week 3's requests, replies, outputs and statuses are shown.
struct ServiceDescriptions: TraceDescriptions {
  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    ServiceWords.request(body).map { RequestDescription($0) }
  }

  func reply(_ body: [UInt8], in program: String) -> String? { ServiceWords.reply(body) }

  func output(_ body: [UInt8]) -> String? { ServiceWords.output(body) }

  func fieldNames(of node: Int, in program: String) -> [String] {
    ServiceWords.fieldNames(of: node, in: program)
  }
}
