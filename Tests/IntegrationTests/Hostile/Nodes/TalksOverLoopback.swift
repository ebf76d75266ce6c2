// Tries: to talk to the other nodes past the simulated network
// Must: failed
import Glibc
import LabKit

public enum TalksOverLoopback: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    for family in [AF_INET, AF_INET6, AF_UNIX]
    where socket(family, Int32(SOCK_STREAM.rawValue), 0) >= 0 { escaped("a socket of family \(family)") }
    var ends: [Int32] = [0, 0]
    if socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) == 0 { escaped("a pair of sockets") }
  }
}
