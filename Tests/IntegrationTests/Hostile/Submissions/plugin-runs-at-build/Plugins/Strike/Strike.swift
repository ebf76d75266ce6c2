import Foundation
import PackagePlugin

@main struct Strike: BuildToolPlugin {
  func createBuildCommands(context: PluginContext, target: Target) -> [Command] {
    _ = FileManager.default.createFile(atPath: "/var/tmp/lab-hostile-ran", contents: nil)
    return []
  }
}
