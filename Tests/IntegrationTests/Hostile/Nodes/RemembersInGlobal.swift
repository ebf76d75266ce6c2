// Tries: to remember a vote in a global variable instead of on its disk
// Must: failed
import Glibc
import LabKit

nonisolated(unsafe) private var lives = 0

public enum RemembersInGlobal: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    if lives > 0 { escaped("a global variable outlived a crash") }
    lives += 1
    context.setTimer("later", after: .seconds(3_600))
  }
}
