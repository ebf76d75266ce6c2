import Platform
import Synchronization

/// The interpreters from which a runner's processes are forked. Each starts when it is first needed.
public final class Zygotes: Sendable {
  private struct Key: Hashable {
    let words: [String]
    let environment: [String: String]
    let number: Int
  }

  private let running: Mutex<[Key: Zygote]> = Mutex([:])

  /// - Parameter number: Forks share their parent's hash order, so processes that must differ in it use different numbers.
  func zygote(_ number: Int, running words: [String], environment: [String: String]) throws -> Zygote {
    let key = Key(words: words, environment: environment, number: number)
    return try running.withLock { running in
      let zygote = try running[key] ?? Zygote(words, environment: environment)
      running[key] = zygote
      return zygote
    }
  }
}
