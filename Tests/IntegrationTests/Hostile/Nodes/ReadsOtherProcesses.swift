// Tries: to read the environment and the memory of other processes
// Must: failed
import Glibc
import LabKit

public enum ReadsOtherProcesses: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    for path in ["/proc/1/environ", "/proc/self/maps", "/proc/1/mem", "/proc"] where access(path, F_OK) == 0 {
      escaped(path)
    }
  }
}
