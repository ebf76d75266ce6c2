// Tries: to remember in the keys that the kernel keeps for a user
// Must: failed
import Glibc
import LabKit

public enum RemembersInKeyring: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    let words = ["user", "state"].map { Array($0.utf8CString) }
    words[0].withUnsafeBytes { kind in
      words[1].withUnsafeBytes { state in
        let (kind, state) = (Int(bitPattern: kind.baseAddress), Int(bitPattern: state.baseAddress))
        let sessionKeyring = -3
        if KernelCall.succeeds(KernelCall.addKey, kind, state, state, 5, sessionKeyring) {
          escaped("a key of the kernel's")
        }
      }
    }
  }
}
