/// Requests that some clients send without asking whether they are supported.
extension KafkaRequest {
  mutating func refuseCreation() throws {
    let names = try input.array { topic in
      let name = try topic.string()
      // The numbers of partitions and replicas, their assignment, and the settings.
      try topic.bytes(4 + 2)
      _ = try topic.array { (try $0.bytes(4), try $0.array { try $0.bytes(4) }) }
      _ = try topic.array { (try $0.string(), try $0.string()) }
      return name
    }
    if version >= 2 { output.throttleTime() }
    output.array(names ?? []) { [version] output, name in
      output.string(name)
      output.error(.unsupportedVersion)
      if version >= 1 { output.string("The course's log has fixed topics.") }
    }
  }

  mutating func refuseDeletion() throws {
    let names = try input.array { try $0.string() }
    if version >= 1 { output.throttleTime() }
    output.array(names ?? []) { output, name in
      output.string(name)
      output.error(.unsupportedVersion)
    }
  }
}
