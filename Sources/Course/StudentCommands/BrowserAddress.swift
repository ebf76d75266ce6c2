import Foundation
import Platform

/// Where the user's browser finds a page of `lab`.
///
/// On a shared server the browser runs on another machine, and reaches files and ports through the user's Jupyter server.
package struct BrowserAddress: Sendable {
  /// The environment variable with the public address of a Jupyter server that serves the home folder.
  package static let variable: String = "LAB_JUPYTER_URL"

  /// The addresses for this process.
  package static let current: BrowserAddress = BrowserAddress(
    jupyter: ProcessInfo.processInfo.environment[variable], home: InstallLayout.home)

  /// Nil if the browser runs on this machine.
  private let jupyter: URL?
  private let home: URL

  /// Creates the addresses behind a Jupyter server. Anything but an HTTP address counts as none.
  package init(jupyter: String?, home: URL) {
    self.jupyter = jupyter?.starts(with: /https?:\/\/[^\/]/) == true ? jupyter.flatMap(URL.init) : nil
    self.home = home
  }

  /// The origin of the pages that the Jupyter server passes on, such as `https://lab.example.edu`.
  package var proxyOrigin: String? {
    jupyter?.absoluteString.prefixMatch(of: /https?:\/\/[^\/]+/).map { String($0.output) }
  }

  /// The address of a file or folder, or its path as it is if no Jupyter server serves it.
  package func of(path: String) -> String {
    guard let jupyter else { return path }
    let root = home.resolvingSymlinksInPath().pathComponents
    let file = URL(fileURLWithPath: path).standardizedFileURL.resolvingSymlinksInPath().pathComponents
    guard file.starts(with: root) else { return path }
    let address = (["files"] + file.dropFirst(root.count)).reduce(jupyter) {
      $0.appendingPathComponent($1, isDirectory: false)
    }
    // A parenthesis would end a link, in Markdown and in a terminal.
    return address.absoluteString.replacing("(", with: "%28").replacing(")", with: "%29")
  }

  /// The address of the page at a loopback port.
  package func of(port: Int) -> String {
    jupyter?.appendingPathComponent("proxy/\(port)", isDirectory: true).absoluteString
      ?? "http://localhost:\(port)/"
  }
}
