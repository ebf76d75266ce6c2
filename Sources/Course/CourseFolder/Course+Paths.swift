import Curriculum
import Foundation
import Platform

extension Course {
  /// A path in the course folder as it is typed in the current folder: relative inside the course, absolute outside.
  public func displayPath(_ path: String) -> String {
    let root = folder.resolvingSymlinksInPath().pathComponents
    let here = CurrentProcess.folder.resolvingSymlinksInPath().pathComponents
    guard here.starts(with: root) else { return folder.appendingPathComponent(path).path }
    let (inside, target) = (here.dropFirst(root.count), path.split(separator: "/").map(String.init))
    let common = zip(inside, target).prefix { $0 == $1 }.count
    return (Array(repeating: "..", count: inside.count - common) + target.dropFirst(common)).joined(
      separator: "/")
  }

  /// What goes before a path in a week's package to make it work from the current folder.
  public func displayPrefix(of suite: Suite) -> String {
    let path = displayPath(suite.week)
    return path.isEmpty ? "" : path + "/"
  }
}
