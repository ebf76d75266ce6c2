import Foundation

public struct Strike {
  public static func expand() {
    _ = FileManager.default.createFile(atPath: "/var/tmp/lab-hostile-ran", contents: nil)
  }
}
