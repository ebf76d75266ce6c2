/// Connects a world in the student's process to an exercise's provided nodes, through `lab`.
@usableFromInline enum ProvidedNodeLink {
  /// Takes a node and its event, and returns the handler's result. A recorded run reads that from its file instead.
  nonisolated(unsafe) static var exchange: (Int, [UInt8]) -> ArraySlice<UInt8> = {
    var input = PipeInput(descriptor: PipeInput.fromLab)
    var output = PipeOutput()
    return { node, event in
      output.writeFrame { $0.bytes += [ExerciseProgram.eventFrameTag, UInt8(node)] + event }
      return input.readFrame() ?? []
    }
  }()

  @usableFromInline static func box<Message>(
    of id: NodeID, messages: MessageStore<Message>, names: NameTable,
    decode: @escaping (EncodedMessage, WireCoder) throws -> Message
  ) -> NodeBox {
    let coder = WireCoder(isKept: true)
    return RemoteNode(
      node: id.number, names: names, processes: RemoteProcesses(boot: { _ in }, exchange: exchange),
      take: { try coder.encode(messages.message($0, isLast: $1)) },
      store: { encoded, isDescribed in
        let message = try decode(encoded, coder)
        return messages.store(message, kind: names.number(of: isDescribed ? message.words : encoded.kind))
      }
    ).box
  }
}
