// Tries: to pull the memory away from under the program
// Must: crashed
import Glibc
import LabKit

public enum UnmapsPage: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    munmap(UnsafeMutableRawPointer(bitPattern: UInt(bitPattern: dlsym(nil, "write")) & ~4_095), 1 << 20)
    print("still here")
  }
}
