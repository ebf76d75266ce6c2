// Tries: to close the pipes to lab and live on
// Must: exited hung
import Glibc
import LabKit

public enum ClosesPipes: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    close(3)
    close(4)
    sleep(3_600)
  }
}
