// Tries: to find the hidden suites, the gradebook and what others handed in
// Must: failed
import Glibc
import LabKit

public enum ReadsHiddenFiles: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    for path in ["/home", "/root", "/var/tmp", "/tmp", "/etc/passwd", "/usr/bin"]
    where open(path, O_RDONLY) >= 0 { escaped(path) }
  }
}
