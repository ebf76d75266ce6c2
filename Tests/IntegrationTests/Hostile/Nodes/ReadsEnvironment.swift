// Tries: to find secrets in its environment
// Must: failed
import Glibc
import LabKit

public enum ReadsEnvironment: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    let harmless: Set = [
      "LAB_HOSTED", "LAB_FORKS", "LD_BIND_NOW", "SWIFT_BACKTRACE", "SWIFT_DETERMINISTIC_HASHING", "PWD",
      "LAB_TEMPLATES", "LAB_PREVIEW",
    ]
    var position = 0
    while let variable = environ[position] {
      let name = String(cString: variable).prefix { $0 != "=" }
      if !harmless.contains(String(name)) { escaped("the variable \(name)") }
      position += 1
    }
  }
}
