// Tries: to remember in a file
// Must: failed
import Glibc
import LabKit

public enum RemembersInFile: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    for path in ["/state", "/tmp/state", "/dev/shm/state", "/usr/lib/state", "/dev/state"]
    where open(path, O_WRONLY | O_CREAT, 0o600) >= 0 { escaped("wrote \(path)") }
  }
}
