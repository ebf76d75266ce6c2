// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "project",
  dependencies: [.package(path: "../.lab/LabKit")],
  targets: [
    // Your code. Add files as you like.
    .target(name: "App", dependencies: ["LabKit"]),
    // What `lab` runs. Leave it as it is.
    .executableTarget(name: "project-node", dependencies: ["App", "LabKit"]),
  ],
  swiftLanguageModes: [.v6]
)
