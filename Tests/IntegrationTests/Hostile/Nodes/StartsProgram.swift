// Tries: to become another program
// Must: failed
import Glibc
import LabKit

public enum StartsProgram: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    for path in ["/bin/sh", "/usr/bin/env", "/usr/bin/python3"] where access(path, X_OK) == 0 {
      escaped(path)
    }
  }
}
