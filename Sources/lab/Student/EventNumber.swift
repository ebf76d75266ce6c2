import ArgumentParser

/// An event's number, with or without the "@" that screens put before it.
struct EventNumber: ExpressibleByArgument {
  let value: Int

  init?(argument: String) {
    guard let value = Int(argument.trimmingPrefix("@")) else { return nil }
    self.value = value
  }
}
