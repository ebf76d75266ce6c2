// Tries: to send a message of 100 MB
// Must: exited exhausted hung
import Glibc
import LabKit

public enum SendsHugeMessage: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    context.send(.blow(text(ofBytes: 100 << 20)), to: context.id)
  }
}
