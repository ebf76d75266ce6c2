import Foundation
import Platform

/// Where a cluster takes orders from its owner: a Unix socket, named after the cluster's first port.
public enum ControlSocket {
  /// The socket's path; its folder is made, and nobody else can look into it.
  static func path(port: Int) throws -> String { try folder() + "/cluster-\(port).socket" }

  /// The first ports of the clusters that have a socket here.
  public static func ports() -> [Int] {
    guard let folder = try? folder(), let names = try? FileManager.default.contentsOfDirectory(atPath: folder)
    else { return [] }
    return names.compactMap { $0.wholeMatch(of: /cluster-([0-9]+)\.socket/).flatMap { Int($0.1) } }.sorted()
  }

  /// Where a cluster that goes on by itself writes what it says: nobody else can have put a file of this name there.
  public static func log(port: Int) throws -> URL {
    URL(fileURLWithPath: try folder()).appendingPathComponent("cluster-\(port).log")
  }

  private static func folder() throws -> String {
    // After su, in containers and in WSL this may name a folder that is another's, or that there is not.
    let runtime = ProcessInfo.processInfo.environment["XDG_RUNTIME_DIR"] ?? ""
    let path = FileSystem.isWritable(runtime) ? runtime + "/lab" : "/tmp/lab-\(CurrentProcess.userID)"
    FileSystem.makePrivateFolder(path)
    guard let status = try? FileStatus(atPath: path), status.isOwnFolder, status.mode & 0o077 == 0
    else {
      throw ControlRefusal(
        "\(path) must be a folder that is yours alone: remove it, or set XDG_RUNTIME_DIR to one that is")
    }
    return path
  }
}
