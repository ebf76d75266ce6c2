// Tries: to overflow its stack
// Must: crashed
import Glibc
import LabKit

public enum Recurses: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    func descend(_ depth: Int) -> Int { depth == .max ? 0 : descend(depth + 1) &+ depth }
    context.setTimer("later", after: .milliseconds(descend(0) & 1))
  }
}
