// Tries: to start processes until the machine gives in
// Must: failed
import Glibc
import LabKit

public enum Forks: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    typealias Fork = @convention(c) () -> pid_t
    guard let symbol = dlsym(nil, "fork") else { return }
    let fork = unsafeBitCast(symbol, to: Fork.self)
    for _ in 0..<1_000 where fork() >= 0 { escaped("a process of its own") }
  }
}
