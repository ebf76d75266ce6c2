// Tries: to keep one instant from ever ending
// Must: failed
import Glibc
import LabKit

public enum Storms: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    context.setTimer("again", after: .zero)
  }
}
