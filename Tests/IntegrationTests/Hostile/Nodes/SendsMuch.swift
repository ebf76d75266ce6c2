// Tries: to fill the memory of the grader with messages that are on their way
// Must: exhausted hung
import Glibc
import LabKit

public enum SendsMuch: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    for _ in 0..<4 { context.send(.blow(text(ofBytes: 12 << 20)), to: context.id) }
    context.setTimer("more", after: .microseconds(1))
  }
}
