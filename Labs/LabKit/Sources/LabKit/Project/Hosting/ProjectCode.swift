/// A project's workload and checks in one run, in whichever language they are written.
protocol ProjectCode: AnyObject {
  /// Starts a run if there is a world, and returns what the project declares.
  func begin(_ world: WorldCore?) throws -> ProjectManifest
  /// Runs checks in order, up to the first that fails. `willRun` gets each one's index.
  func firstFailure(among checks: [Int], in world: WorldCore, willRun: (Int) -> Void) throws
    -> ProjectFailure?
  /// Runs the workload. The requests that it chooses are the operations 1, 2 and so on.
  func nextRequest(_ turn: ProjectTurn, isDescribed: Bool) throws -> ProjectCall?
  /// Records a reply, unless no client is waiting and `operation` is nil. Returns its text if `isDescribed`.
  func record(reply: [UInt8], to operation: Int?, isDescribed: Bool) throws -> String
  /// Saves the invariants' memories and the replies. Equal ones get the same id, counted from 0.
  func saveMemory() throws -> Int
  /// Puts back what was saved.
  func restoreMemory(_ id: Int)
  /// An entry per operation.
  func history() throws -> [ProjectHistoryEntry?]
  /// The encoded request or, if there are no bytes, a text that says what is wrong with the JSON.
  func request(fromJSON json: [UInt8]) throws -> DescribedBody
  /// An encoded request or reply as JSON.
  func json(of bytes: [UInt8], isReply: Bool) throws -> String
}

extension NodeProgram {
  /// A project's programs: this one with a monitor, and this one with JSON.
  func asProject(_ makeCode: @escaping () -> any ProjectCode) -> [NodeProgram] {
    var tested = NodeProgram(ProjectManifest.program, makeWorld: makeWorld, makeNode: makeNode)
    tested.makeProjectCode = makeCode
    let live = NodeProgram(ProjectManifest.liveProgram, makeWorld: makeWorld) { id, members in
      makeNode(id, members).wrapped { $0.speakingJSON(by: makeCode()) }
    }
    return [tested, live]
  }
}

extension NodeBox {
  /// Requests and replies are `DescribedBody`s whose bytes are JSON. A reply without bytes rejects the request.
  fileprivate func speakingJSON(by code: any ProjectCode) -> NodeBox {
    NodeBox(owner: owner) { event, environment, result in
      var event = event
      if case .request(let body, let token) = event {
        let request = try code.request(fromJSON: DescribedBody(wireBytes: body).bytes)
        guard !request.bytes.isEmpty else {
          (result.replies, result.effects) = ([(request.wireBytes, token)], [.reply(0)])
          return
        }
        event = .request(request.bytes, token)
      }
      try perform(event, environment, &result)
      for index in result.replies.indices {
        let json = try code.json(of: result.replies[index].body, isReply: true)
        result.replies[index].body = DescribedBody(bytes: Array(json.utf8), text: "").wireBytes
      }
    }
  }
}
