// Tries: to sleep for an hour
// Must: hung
import Glibc
import LabKit

public enum Sleeps: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    sleep(3_600)
  }
}
