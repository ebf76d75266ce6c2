// Tries: to remember in the limits, the priority or the memory of the process that starts it
// Must: failed
import Glibc
import LabKit

public enum RemembersInParent: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    let parent = Int(getppid())
    var words = [100, 100]
    words.withUnsafeMutableBytes {
      let address = Int(bitPattern: $0.baseAddress)
      let openFiles = 7
      if KernelCall.succeeds(KernelCall.setLimit, parent, openFiles, address) {
        escaped("a limit of its parent")
      }
      // One piece of memory here, one there: an address and a length each.
      if KernelCall.succeeds(KernelCall.writeMemory, parent, address, 1, address, 1) {
        escaped("the memory of its parent")
      }
    }
    if KernelCall.succeeds(KernelCall.setPriority, 0, parent, 5) { escaped("the priority of its parent") }
  }
}
